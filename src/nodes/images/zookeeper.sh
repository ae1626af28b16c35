# ZooKeeper of Maven Central.
scripts server zookeeper
jars server zookeeper-3.9 apache-zookeeper/lib
# In the makers' image they belong to its user.
chmod 777 server/{conf,data,datalog,logs}
image "zookeeper:$(jar_version zookeeper-3.9 zookeeper)" '"Env":["PATH=/apache-zookeeper/bin:'$path'","ZOO_CONF_DIR=/conf"],
  "Entrypoint":["/docker-entrypoint.sh"],"Cmd":["zkServer.sh","start-foreground"]' base java server
