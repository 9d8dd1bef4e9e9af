## Seite: Hinweise zur Datei von `crashpoint open`

file-followed = Diese Seite zeigt { $name } nach jedem Speichern. Sie ändert die Datei nie.
file-missing = { $name } wurde gelöscht oder verschoben. Du siehst die letzte Fassung, bis die Datei wieder da ist.
file-unreadable = { $name } lässt sich nicht lesen; den Grund nennt das Terminal. Du siehst die letzte Fassung.
file-stopped = Der Befehl „crashpoint open“ wurde beendet, darum folgt diese Seite { $name } nicht mehr. Starte ihn neu und öffne seine Adresse, um weiterzumachen.
file-locked = Dieser Browser darf die geöffnete Datei nicht lesen. Öffne die ganze Adresse, die „crashpoint open“ im Terminal ausgegeben hat.
