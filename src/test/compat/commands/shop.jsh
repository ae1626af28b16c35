var db = StatefulStack.postgresql("db").namespace("shop").pooler().external(LoadBalancer.of("db.example.com", "203.0.113.0/24"));
var cache = StatefulStack.valkey("cache").namespace("shop").withoutBackup();
var orders = StatefulStack.deployment("orders").namespace("shop").image("registry.example.com/orders:1.4.2").uses(db).uses(cache);

emit(Environment.only(db, cache, orders).secure().backup(Backup.toS3("s3://company-backups/eu1", "s3-keys").region("eu-central-1")));
