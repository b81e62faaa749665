name: outbox
source:
  type: mysql
  hosts: ${env:DB_HOST}
  user: feed
  password: ${env:DB_PASSWORD}
tables: [shop.outbox]
format: outbox
sink:
  type: kafka
  brokers: ${env:KAFKA_BROKERS}
  compression.type: lz4
