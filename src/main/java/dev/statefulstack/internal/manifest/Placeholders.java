package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.tree.Position;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The values of one manifest that a tool fills in before the API server sees them. They are unknown, so {@link Document}
 * drops every finding about one of them, whichever rule reports it.
 */
public final class Placeholders {
    /**
     * What SOPS encrypted, and the inline paths of the Argo CD Vault Plugin. No program in a pod reads either.
     *
     * <p>Source for the plugin: argoproj-labs/argocd-vault-plugin pull request 106.
     */
    private static final String ENCRYPTED = "ENC\\[AES256_GCM,[^\\]]*]|<path:[^<>#]+#[^<>]+>";

    /** Variables of Flux and envsubst, of Kustomize, and of templates. Shells and Kubernetes have the same syntax. */
    private static final String VARIABLE =
            "\\$\\{(?<braces>\\w*)[^{}]*}|\\$(?<bare>[A-Za-z_]\\w*)|\\$\\((?<parentheses>[\\w.-]+)\\)|\\{\\{[^{}]*}}";

    private static final Pattern ANYWHERE = Pattern.compile("(?<encrypted>" + ENCRYPTED + ")|" + VARIABLE);

    /** With the annotation {@link #VAULT_PATH}, the plugin also replaces {@code <key>}. */
    private static final Pattern WITH_VAULT_PATH =
            Pattern.compile("(?<encrypted>" + ENCRYPTED + "|<[^<>\\n]+>)|" + VARIABLE);

    private static final String VAULT_PATH = "avp.kubernetes.io/path";

    /** Fields in which a variable may be meant for Kubernetes, or for a program in the pod. */
    private static final List<String> FOR_THE_POD =
            List.of("command", "args", "value", "subPath", "subPathExpr", "data", "stringData", "annotations");

    private final Pattern pattern;
    private final boolean substitutes;

    /** The pods' own environment variables. A reference to one of them is not a placeholder. */
    private final Set<String> variables = new HashSet<>(List.of("HOSTNAME"));

    private final Set<Position> unknownValues = new HashSet<>();
    private final Set<String> texts = new LinkedHashSet<>();

    Placeholders(MapNode root) {
        pattern = Nodes.find(root, "metadata", "annotations", VAULT_PATH) == null ? ANYWHERE : WITH_VAULT_PATH;
        substitutes = !Nodes.text(root, "metadata", "annotations", Labels.FLUX_SUBSTITUTE)
                        .equals("disabled")
                && !Nodes.text(root, "metadata", "labels", Labels.FLUX_SUBSTITUTE)
                        .equals("disabled");
        addVariables(root);
        for (MapNode.Entry entry : root.entries()) {
            if (entry.key().text().equals("sops") && Nodes.find(entry.value(), "mac") != null) {
                // Decryption removes the field.
                unknownValues.add(entry.key().position());
            } else {
                add(
                        entry.value(),
                        entry.key().text(),
                        FOR_THE_POD.contains(entry.key().text()));
            }
        }
    }

    /** Whether the string has the syntax of a placeholder. */
    public static boolean areIn(String text) {
        return !first(text).isEmpty();
    }

    /** Returns the first placeholder in the string, or an empty string. */
    static String first(String text) {
        Matcher found = ANYWHERE.matcher(text);
        return found.find() ? found.group() : "";
    }

    /** Whether a finding is about a placeholder: it points at one, or quotes one. */
    boolean explain(Position position, String message) {
        if (unknownValues.contains(position)) {
            return true;
        }
        Matcher quoted = pattern.matcher(message);
        while (!texts.isEmpty() && quoted.find()) {
            if (texts.contains(quoted.group())) {
                return true;
            }
        }
        return false;
    }

    /** Whether the manifest must be decrypted before it is applied. The API server would accept the ciphertext. */
    public boolean needDecryption() {
        return texts.stream().anyMatch(text -> text.startsWith("ENC[") || text.startsWith("<"));
    }

    /** Whether a Kustomization with {@code postBuild} replaces variables in the manifest. */
    public boolean areSubstitutedByFlux() {
        return substitutes;
    }

    private void addVariables(Node node) {
        if (node instanceof ListNode list) {
            list.items().forEach(this::addVariables);
        } else if (node instanceof MapNode map) {
            for (MapNode variable : Nodes.maps(map, "env")) {
                String name = Nodes.text(variable, "name");
                // TZ: ${TZ} passes on a variable of Flux.
                if (!Nodes.text(variable, "value").contains("${" + name)) {
                    variables.add(name);
                }
            }
            map.entries().forEach(entry -> addVariables(entry.value()));
        }
    }

    /** @param isForPod whether it is in one of {@link #FOR_THE_POD} */
    private void add(Node node, String field, boolean isForPod) {
        switch (node) {
            case MapNode map -> {
                for (MapNode.Entry entry : map.entries()) {
                    String key = entry.key().text();
                    add(entry.key(), "", isForPod);
                    add(entry.value(), key, isForPod || FOR_THE_POD.contains(key));
                }
            }
            case ListNode list -> list.items().forEach(item -> add(item, field, isForPod));
            case ScalarNode scalar when !mayBeIn(scalar.text()) -> {}
            case ScalarNode scalar -> {
                Matcher found = pattern.matcher(scalar.text());
                while (found.find()) {
                    boolean isWhole = found.group().equals(scalar.text().strip());
                    if (isPlaceholder(found, field, isForPod, isWhole)) {
                        texts.add(found.group());
                        // The rest of a script or a configuration file can still be checked.
                        if (isWhole || !isForPod) {
                            unknownValues.add(scalar.position());
                        }
                    }
                }
            }
        }
    }

    /** Few strings have the start of a placeholder, and this test costs far less than the pattern. */
    private static boolean mayBeIn(String text) {
        return text.indexOf('$') >= 0 || text.indexOf('<') >= 0 || text.contains("{{") || text.contains("ENC[");
    }

    private boolean isPlaceholder(Matcher found, String field, boolean isForPod, boolean isWhole) {
        String braces = found.group("braces");
        if (found.group("encrypted") != null) {
            return true;
        }
        if (variables.contains(braces) || variables.contains(found.group("parentheses"))) {
            return false;
        }
        if (braces == null) {
            return !isForPod;
        }
        return substitutes && (!isForPod || isWhole || field.equals("value"));
    }
}
