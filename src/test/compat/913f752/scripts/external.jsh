emit(StatefulStack.postgresql("db").namespace("shop").secure().external(LoadBalancer.of("db.example.com", "203.0.113.0/24")));
