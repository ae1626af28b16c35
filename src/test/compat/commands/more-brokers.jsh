emit(StatefulStack.kafka("kafka").namespace("production").replicas(5).memory("3Gi").storage("20Gi"));
