package dev.statefulstack.etcd;

import dev.statefulstack.change.StackContent;
import java.util.List;
import java.util.Locale;

/** Reads what a stack declares from its manifests, for the summary of {@code plan}. */
final class EtcdContent {

    private EtcdContent() {}

    static void read(StackContent content) {
        content.namesSettings(name -> name.startsWith("--")
                ? name.substring(2)
                : name.startsWith("ETCD_")
                        ? name.substring("ETCD_".length())
                                .toLowerCase(Locale.ROOT)
                                .replace('_', '-')
                        : "");
        content.sizes("quota-backend-bytes|snapshot-(count|catchup-entries)|env GOMEMLIMIT");
        content.securityManages("(listen|(initial-)?advertise)-(peer|client)-urls|(peer-)?(cert|key|trusted-ca)-file"
                + "|peer-(client-cert-auth|skip-client-san-verification)|env ETCDCTL_(CACERT|USER|PASSWORD)");
        content.securityChanges("initial-cluster", members -> members.replaceAll("https?://|:\\d+", ""));
        content.securitySets("env ETCDCTL_DIAL_TIMEOUT", "10s");
        for (String line : content.lines("permissions")) {
            List<String> words = List.of(line.split(" ", -1));
            for (String permission : words.subList(1, words.size())) {
                String name = permission.replaceFirst("^\\w+:/(.+)/$", "$1");
                if (!name.equals(words.getFirst())) {
                    content.grantsData(words.getFirst(), name, !permission.startsWith("read:"));
                }
            }
        }
    }
}
