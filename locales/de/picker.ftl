## Seite: Auswahl eines Szenarios

search-scenarios = Suchen: doppelt bezahlt, Kafka …
best-matches = Beste Treffer
all-patterns = Alle Muster
all-systems = Alle Systeme
filter-by-pattern = Muster
filter-by-system = System
filter-by-verdict = Nur Szenarien mit diesem Urteil zeigen
no-scenario-found = Zu diesen Wörtern gibt es kein Szenario.
weak-matches = Kein Szenario passt gut. Diese enthalten einige deiner Wörter
what-went-wrong = Was ist schiefgegangen?
example-cure = Lösung
example-evidence = { $count ->
    [one] 1 weiteres Szenario
   *[other] { $count } weitere Szenarien und Berichte
}
healthy-run-only = Dieser Lauf ist intakt, aber ein Absturz schadet an { $failing } von { $points } Stellen
facet-name = { $slug ->
    [inbox] Inbox
    [outbox-relay] Outbox-Relay
    [queue] Queue (Warteschlange)
    [write-side] Speichern und Senden
    [abp-framework-outbox-with-kafka] ABP-Outbox mit Kafka
    [aws-powertools-idempotency] AWS Powertools (Idempotenz)
    [durable-topic-publisher] Dauerhafter Topic-Sender
    [e-mail-outbox] E-Mail-Outbox
    [ef-core-retrying-execution-strategy] EF Core mit Wiederholungen
    [elasticmq-an-sqs-emulator] ElasticMQ, ein SQS-Emulator
    [namastack-outbox-with-rabbitmq] namastack-outbox mit RabbitMQ
    [kafkaflow-contrib-outbox-on-postgresql] kafkaflow-contrib-Outbox auf PostgreSQL
    [nservicebus-outbox-scaled-out] NServiceBus-Outbox, mehrere Instanzen
    [outbox-fast-path-over-kafka] Outbox mit Direktversand über Kafka
    [sequel-ruby-on-postgresql] Sequel (Ruby) auf PostgreSQL
    [shoryuken-on-sqs] Shoryuken auf SQS
    [sidekiq-with-rails] Sidekiq mit Rails
    [spring-kafka-with-a-sql-database] Spring Kafka mit SQL-Datenbank
    [spring-service-sql-database-kafka] Spring-Service, SQL-Datenbank, Kafka
    [tomodachi-on-sqs] tomodachi auf SQS
    [watermill-sql-on-postgresql] Watermill SQL auf PostgreSQL
    [webhook-consumer-with-claim-token] Webhook-Empfänger mit Claim-Token
    [webhook-consumer-with-processed-events-table] Webhook-Empfänger mit Tabelle verarbeiteter Events
    [wolverine-on-postgresql] Wolverine auf PostgreSQL
   *[other] { $name }
}
