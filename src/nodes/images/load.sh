# The program that fills the servers of the loaded scenarios, and RabbitMQ's PerfTest.
maven load
scripts load load
jars load load opt/load/lib
image test/load:1 '"User":"1000","Env":["PATH='"${path:?}"'"],"Cmd":["load"]' base java load
