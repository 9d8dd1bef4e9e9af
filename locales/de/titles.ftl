## Titel geänderter Beispiele

title-origin = geändert aus „{ $design }“
title-crash-moved = Absturz verschoben: { $place }
title-restart = Neustart nach { $time }
title-no-restart = Kein Neustart nach dem Absturz
title-fault-added = Weitere Störung: { $fault }
title-fault-changed = Andere Störung: { $fault }
title-fault-removed = Störung entfernt: { $fault }
title-other-faults = Andere Störungen: { $faults }
title-no-fault = Ohne Störung
title-added = { $part } ergänzt
title-removed = { $part } entfernt
title-edited = Geändert: { $parts }
title-reordered = Vertauscht: { $parts }
title-switch = { $kind ->
    [mark] Markieren
    [inbox] Inbox
    [ack] Ack
    [key] Idempotenzschlüssel
    [locks] Zeilensperren:
    [renew] Fristverlängerung
    [broker] Broker:
   *[other] Outbox
}
title-choice = { $choice ->
    [own-transaction] in eigener Transaktion
    [same-transaction] in derselben Transaktion
   *[other] { $label }
}
changed-from = Aus:
title-crash = Neuer Absturz: { $place }
title-part = { $kind ->
    [service] die Schritte von { $name }
    [database] die Tabellen von { $name }
    [broker] die Einstellungen der Queues
    [outside] das Verhalten von { $name }
    [allow] die erlaubten Abweichungen
    [promise] das Versprechen
   *[other] die Einstellungen des Laufs
}
