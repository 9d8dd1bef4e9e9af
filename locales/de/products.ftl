# Broker-Produkte: Grenzen, angenommene Standardwerte und die Quelle ihrer Regeln.

limit-applies = `{ $clause }` überschreitet bei { $broker } ({ $product }) die Grenze von { $most }: Der Lauf rechnet mit { $most }
limit-refuses = `{ $clause }` überschreitet bei { $broker } ({ $product }) die Grenze von { $most }: Der Broker lehnt die Nachricht ab
clause-replaced = Für `{ $clause }` gilt bei { $broker } ({ $product }) die Regel des Produkts: { $reason }
key-missing = `publish` ohne `key` lehnt { $broker } ({ $product }) ab: { $reason }
settings-assumed = Angenommene Einstellungen für { $broker } ({ $product }; Regeln { $evidence }): { $settings }.
settings-assumed-names = Angenommen: { $settings }.
product-compared = mit dem echten Server verglichen
product-documented = laut Dokumentation
outside-check-ignored = `check` und die Grenzen der Typen wirken beim externen System { $party } nicht: Es nimmt jeden Wert an. Mit der Störung `refuse` scheitert ein Aufruf.
