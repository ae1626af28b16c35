var db = StatefulStack.postgresql("db").namespace("shop");
var orders = StatefulStack.externalApplication("orders").namespace("web").springBoot().uses(db);

emit(Environment.only(db, orders).secure());
