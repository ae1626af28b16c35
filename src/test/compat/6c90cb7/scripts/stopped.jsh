var db = StatefulStack.postgresql("db").namespace("shop").pooler().extension("postgres", "pg_stat_statements");
var orders = StatefulStack.deployment("orders").namespace("shop").image("registry.example.com/orders:1.4.2").uses(db);

emit(Environment.of("production", db, orders).secure().context("no-such-context").stopped());
