package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodReferences;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.report.Wrapping;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells a person which values are theirs to provide, and how. The commands read files, so no value reaches a shell's history. */
final class ManualSteps {
    private static final String FIX = "fix: ";

    private ManualSteps() {}

    /**
     * Lists the values by the files that the commands read, then the commands in the order in which they work.
     *
     * @param namespaces those that do not exist
     */
    static String text(List<SecretStatus> manual, List<String> namespaces) {
        StringBuilder values = new StringBuilder();
        StringBuilder others = new StringBuilder();
        Set<String> commands = new LinkedHashSet<>();
        for (SecretStatus status : manual) {
            SecretNeed need = status.secret();
            List<String> details = status.details();
            String fix = details.getLast().substring(FIX.length());
            if (!fix.startsWith("kubectl ")) {
                others.append(
                        Wrapping.lines("  ", 4, need + " lacks " + String.join(", ", status.keys()) + ": " + fix));
                continue;
            }
            details.subList(0, details.size() - 1)
                    .forEach(line -> values.append(
                            Wrapping.lines("  ", 4, need.name() + "/" + line.replaceFirst("^all keys", "*"))));
            if (namespaces.contains(need.namespace())) {
                commands.add(createNamespace(need.namespace()));
            }
            commands.add(fix);
        }
        if (commands.isEmpty()) {
            return "Do this first:\n" + others;
        }
        return "Do this first. Save each of these values in its file, without a final newline:\n" + values
                + "Then run:\n"
                + commands.stream()
                        .map(command -> "  " + Printable.line(command) + "\n")
                        .collect(Collectors.joining())
                + (others.length() == 0 ? "" : "Also:\n" + others);
    }

    static String createNamespace(String namespace) {
        return "kubectl create namespace " + KubectlText.word(namespace);
    }

    /** A command would create a second Secret of the name. */
    static SecretStatus inPrinted(SecretStatus status) {
        List<String> details = new ArrayList<>(status.details());
        details.set(details.size() - 1, FIX + "add the values in Base64 to the printed Secret, before you encrypt it");
        return new SecretStatus(status.secret(), status.state(), status.keys(), details);
    }

    /** @param secret null if it does not exist */
    static List<String> of(SecretNeed need, List<String> keys, @Nullable Secret secret) {
        List<String> lines = new ArrayList<>();
        boolean areCopies = !keys.isEmpty();
        for (String name : keys) {
            SecretNeed.Key key = need.keys().get(name);
            lines.add(name + ": " + (key == null || key.holds().isEmpty() ? use(need, name) : key.holds()));
            areCopies &= key != null && !key.original().isEmpty();
        }
        if (keys.isEmpty()) {
            lines.add("all keys: read by " + title(need.readers().getFirst()));
        }
        lines.add(FIX + fix(need, keys, secret, areCopies));
        return lines;
    }

    private static String use(SecretNeed need, String key) {
        for (Workload reader : need.readers()) {
            for (MapNode container : reader.allContainers()) {
                for (MapNode variable : Nodes.maps(container, "env")) {
                    if (Nodes.text(variable, "valueFrom", "secretKeyRef", "name")
                                    .equals(need.name())
                            && Nodes.text(variable, "valueFrom", "secretKeyRef", "key")
                                    .equals(key)) {
                        return "variable " + Nodes.text(variable, "name") + " of " + title(reader);
                    }
                }
            }
            if (PodReferences.in(reader.template(), "Secret").entrySet().stream()
                    .anyMatch(read ->
                            read.getKey().equals(need.name()) && read.getValue().contains(key))) {
                return "file of " + title(reader);
            }
        }
        return "read by " + title(need.readers().getFirst());
    }

    private static String title(Workload workload) {
        return workload.document().kind() + " " + workload.name();
    }

    private static String fix(SecretNeed need, List<String> keys, @Nullable Secret secret, boolean areCopies) {
        Document reader = need.readers().getFirst().document();
        if (secret != null && secret.isImmutable()) {
            return "the Secret is immutable; refer to another Secret for new keys";
        }
        if (secret != null && !secret.manager().isEmpty()) {
            return secret.manager() + " manages the Secret; add the keys there";
        }
        if (areCopies) {
            return "run statefulstack secrets --create again when the original exists";
        }
        List<String> words = new ArrayList<>(List.of("create", "secret", "generic", need.name()));
        if (secret == null && keys.contains(SecretNeed.PULL_CREDENTIALS)) {
            words.add("--type=kubernetes.io/dockerconfigjson");
        }
        // The file's name is the key. A directory per Secret keeps two keys of the same name apart.
        keys.forEach(key -> words.add("--from-file=" + need.name() + "/" + key));
        if (keys.isEmpty()) {
            words.add("--from-file=" + need.name() + "/");
        }
        String create = KubectlText.call(reader, words.toArray(String[]::new));
        return secret == null
                ? create
                : create + " --dry-run=client -o json | "
                        + KubectlText.call(
                                reader, "patch", "secret", need.name(), "--type=merge", "--patch-file=/dev/stdin");
    }
}
