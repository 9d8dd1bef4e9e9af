## Titel geänderter Beispiele

title-origin = geändert aus „{ $design }“
title-added = { $part } ergänzt
title-removed = { $part } entfernt
title-renamed = { $old } in { $new } umbenannt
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
title-part = { $kind ->
    [service] die Schritte von { $name }
    [database] die Tabellen von { $name }
    [broker] der Broker { $name }
    [outside] das Verhalten von { $name }
    [allow] die erlaubten Abweichungen
    [promise] das Versprechen
   *[other] die Einstellungen des Laufs
}
title-queue = { $kind ->
    [topic] Topic { $name }
   *[other] Queue { $name }
}
