var orders = StatefulStack.deployment("orders").namespace("shop").image("registry.example.com/orders:1.1.0");
emit(Environment.only(orders).context("production-eu"));
