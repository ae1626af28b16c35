# ZooKeeper 3.9.4 of Maven Central, to upgrade from.
. "${here:?}/images/zookeeper-layout.sh"
maven zookeeper-3.9.4
zookeeper zookeeper-3.9.4
