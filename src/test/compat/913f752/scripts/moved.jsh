emit(StatefulStack.postgresql("db").namespace("shop").secure().storage("500Gi").external(LoadBalancer.of("sql.example.com", "203.0.113.0/24")));
