package dev.statefulstack.zookeeper;

import dev.statefulstack.change.StackContent;

/** Reads what a stack declares from its manifests, for the summary of {@code plan}. */
final class ZooKeeperContent {

    private ZooKeeperContent() {}

    static void read(StackContent content) {
        content.readSettings("", "zoo.cfg");
        content.sizes("env ZK_SERVER_HEAP|maxCnxns|-Dzookeeper.maxCnxns");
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
