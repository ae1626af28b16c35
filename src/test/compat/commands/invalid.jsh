emit(StatefulStack.kafka("Not_A_Name").namespace("shop"));
