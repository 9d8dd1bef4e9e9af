## Teilen: ein Kommentar und ein Bild

share-crash-tried = Simuliert wurde je ein Absturz nach jedem Schritt von { $services }: { $result }
share-design-holds = Ein korrekter Entwurf: „{ $design }“, { $points ->
    [one] an der einzigen Absturzstelle
   *[other] an allen { $points } Absturzstellen
}.
share-repair-holds = An jeder Absturzstelle korrekt wäre: { $rules }.
share-offer = { $label }: { $name }. Korrekte Absturzstellen: { $counts }.
share-changed = Der Entwurf wurde geändert. Korrekte Absturzstellen: { $before } → { $now }.
share-faults-kept = In jedem dieser Läufe: { $faults }.
share-open = Den Absturz selbst verschieben, im Simulator Crashpoint
share-command = Selbst ausführen: { $command }
