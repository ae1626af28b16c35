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
        for (String line : content.lines("permissions")) {
            List<String> words = List.of(line.split(" ", -1));
            for (String permission : words.subList(1, words.size())) {
                String name = permission.replaceFirst("^\\w+:/(.+)/$", "$1");
                if (!name.equals(words.get(0))) {
                    content.grantsData(words.get(0), name, !permission.startsWith("read:"));
                }
            }
        }
    }
}
