# Broker-Produkte: Grenzen, angenommene Standardwerte und die Quelle ihrer Regeln.

limit-applies = `{ $clause }` überschreitet bei { $broker } ({ $product }) die Grenze von { $most }: Der Lauf rechnet mit { $most }
limit-refuses = `{ $clause }` überschreitet bei { $broker } ({ $product }) die Grenze von { $most }: Der Broker lehnt die Nachricht ab
clause-replaced = Für `{ $clause }` gilt bei { $broker } ({ $product }) die Regel des Produkts: { $reason }
key-missing = `publish` ohne `key` lehnt { $broker } ({ $product }) ab: { $reason }
clause-refused = `{ $clause }` lehnt { $broker } ({ $product }) ab: { $reason }
settings-assumed = Angenommene Einstellungen für { $broker } ({ $product }; Regeln { $evidence }): { $settings }.
settings-assumed-names = Angenommen: { $settings }.
assumed-setting = { $name ->
    [consumer-timeout-1800000] 30 min Frist für die Bestätigung
    [maxdeliverycount-10] höchstens 10 Zustellungen
    [max-delivery-attempts-10] höchstens 10 Zustellungen
    [delivery-limit-20] höchstens 21 Zustellungen
    [enable-auto-commit-true] automatische Offset-Commits
    [duplicatewindow-2m] ein Duplikatfenster von 2 min
    [deadletteringonmessageexpiration-false] abgelaufene Nachrichten werden verworfen
    [expiry-address] abgelaufene Nachrichten werden verworfen
    [messageretentionperiod-345600] 4 Tage Aufbewahrung
    [retention-ms-604800000] 7 Tage Aufbewahrung
    [enable-idempotence-true] ein idempotenter Producer
    [lockduration-pt1m] ein Message Lock von 1 min
    [ackwait-30s] ein Ack Wait von 30 s
    [visibilitytimeout-30] ein Visibility Timeout von 30 s
    [fifoqueue-false] eine Standard-Queue von SQS
    [requiressession-false] eine Queue ohne Sessions
    [discard-new] ein voller Stream lehnt Nachrichten ab
    [overflow-reject-publish] eine volle Queue lehnt Nachrichten ab
    [num-partitions-1] eine Partition
    [max-poll-interval-ms-300000] ein Poll-Timeout von 5 min
    [isolation-level-read-uncommitted] Consumer lesen auch nicht committete Nachrichten
    [delivery-timeout-ms-120000] Retries für 2 min
    [maxretries-0] ein Client ohne Retries
    [max-attempts-1] ein Client ohne Retries
    [linger-ms-5] ein Sendepuffer von 5 ms
    [session-timeout-ms-45000] ein Session-Timeout von 45 s
    [auto-offset-reset-latest] eine neue Gruppe beginnt am Ende
    [transaction-timeout-ms-60000] ein Transaktions-Timeout von 1 min
    [timeout-pt2m] ein Transaktions-Timeout von 2 min
   *[other] { "" }
}
product-compared = größtenteils mit dem echten Server verglichen
product-documented = laut Dokumentation
down-part-skipped = Der Down-Teil einer Migration wird übersprungen ({ $lines }): { $statements }. Soll eine Anweisung laufen, verschiebe sie vor den Down-Kommentar.
down-part-lines = Zeilen { $first } bis { $last }
left-out-lines = Zeilen { $lines }
left-out-without-effect = Übersprungen, weil ohne Wirkung auf einen Lauf: { $parts }.
left-out-unused = Weggelassen, weil Crashpoint es nicht lesen kann und kein Schritt und kein Versprechen davon abhängt: { $parts }.
left-out-check = Nimmt an, dass jede Zeile die Checks besteht, die Crashpoint nicht auswerten kann: { $parts }.
left-out-column = Nimmt an, dass Spalten, die niemand liest, keine Zeile ablehnen. Kann Crashpoint ihre Definition nicht lesen, sind sie hier `text` ohne Default: { $parts }.
left-out-type = Nimmt an, dass Typen, die Crashpoint nicht lesen kann, keine Zeile ablehnen. Niemand liest ihre Spalten, die hier `text` sind: { $parts }.
left-out-trigger = Nimmt an, dass Trigger, die nur benachrichtigen oder eine ungelesene Spalte setzen, nie fehlschlagen. Sie laufen hier nicht: { $parts }.
outside-check-ignored = `check` und die Grenzen der Typen wirken beim externen System { $party } nicht. Mit `refuses if` hinter seinen Spalten lehnt es einen Aufruf ab.
