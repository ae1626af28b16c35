package dev.statefulstack.zookeeper;

import dev.statefulstack.change.StackContent;

/** Reads what a stack declares from its manifests, for the summary of {@code plan}. */
final class ZooKeeperContent {

    private ZooKeeperContent() {}

    static void read(StackContent content) {
        content.readSettings("", "zoo.cfg");
        content.sizes("env ZK_SERVER_HEAP|maxCnxns|-Dzookeeper.maxCnxns");
        content.securityManages("secureClientPort|clientPort(Address)?|client\\.(certReload|portUnification)"
                + "|sslQuorum|portUnification|(-Dzookeeper\\.)?ssl\\.(quorum\\.)?(key|trust)Store\\.(location|type)"
                + "|authProvider\\.x509|X509AuthenticationProvider\\.superUser|enforce\\.auth\\.(enabled|schemes)"
                + "|-Dzookeeper\\.client\\.secure|ssl\\.clientAuth");
        content.securityChanges("server\\.\\d+", server -> server.replaceFirst(";\\d+$", ""));
        content.securitySets("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
        content.securitySets("-Dzookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        content.securitySets("ssl.quorum.clientHostnameVerification", "false");
        content.securitySets("env ZOO_ADMINSERVER_ENABLED", "false");
        content.securitySets("env JMXDISABLE", "true");
        for (String line : content.lines("declared")) {
            String[] words = line.split(" ", -1);
            if (words.length != 3) {
                content.declares(line, "");
            } else if (!words[0].equals(words[1])) {
                content.grantsData(words[1], words[0], !words[2].equals("r"));
            }
        }
    }
}
