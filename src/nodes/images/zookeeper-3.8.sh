# ZooKeeper 3.8 of Maven Central, to upgrade from.
. "${here:?}/images/zookeeper-layout.sh"
maven zookeeper-3.8
zookeeper zookeeper-3.8
