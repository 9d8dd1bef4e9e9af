## Teilen: ein Kommentar und ein Bild

share-crash-tried = Simuliert wurde je ein Absturz nach jedem Schritt von { $services }: { $result }
share-design-holds = Ein Entwurf, der hält: „{ $design }“, { $points ->
    [one] an der einzigen Absturzstelle
   *[other] an allen { $points } Absturzstellen
}.
share-offer = { $label }: { $name }. Absturzstellen, die halten: { $counts }.
share-faults-kept = In jedem dieser Läufe: { $faults }.
share-open = Den Absturz selbst verschieben, im Simulator Crashpoint
share-command = Selbst ausführen: { $command }
share-still-allowed = Das kann weiterhin passieren, weil ein Versprechen es erlaubt:
share-allowed-at = Von { $points } Absturzstellen: { $what }.
share-assumptions = Annahmen
share-this-run-only = nur in diesem Lauf
