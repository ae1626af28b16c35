// The launcher runs this script at the first start, to record which classes the command loads.
emit(StatefulStack.kafka("kafka").namespace("production").replicas(3));
/exit
