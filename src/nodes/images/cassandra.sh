# Cassandra of Maven Central.
scripts server cassandra
jars server cassandra-5.0 opt/cassandra/lib
image "cassandra:$(jar_version cassandra-5.0 cassandra-all)" '"Env":["PATH=/opt/cassandra/bin:'$path'","CASSANDRA_CONF=/etc/cassandra"],
  "Entrypoint":["docker-entrypoint.sh"],"Cmd":["cassandra","-f"]' base java server
