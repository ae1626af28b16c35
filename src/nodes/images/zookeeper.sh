# ZooKeeper of Maven Central.
. "${here:?}/images/zookeeper-layout.sh"
zookeeper zookeeper-3.9
