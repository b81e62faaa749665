name: shop
source:
  type: mysql
  hosts: ${env:DB_HOST}
  user: feed
  password: ${env:DB_PASSWORD}
tables: [shop.customers]
columns:
  - { table: shop.customers, mask: [phone] }
format: row
sink:
  type: http
  url: http://127.0.0.1:5080/changes
  secret: ${env:HOOK_SECRET}
