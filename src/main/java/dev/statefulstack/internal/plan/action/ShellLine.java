package dev.statefulstack.internal.plan.action;

import dev.statefulstack.internal.manifest.Kustomized;
import dev.statefulstack.internal.manifest.ServerSideApply;
import java.math.RoundingMode;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Prints an action as a line that a person can paste into a shell.
 *
 * @param context of kubectl; empty for the current one
 * @param redaction hides the secrets of the manifests
 */
public record ShellLine(String context, UnaryOperator<String> redaction) {
    public static final ShellLine PLAIN = new ShellLine("", UnaryOperator.identity());

    /** The lines of those actions that have one. */
    public List<String> of(List<Action> actions) {
        return actions.stream().map(this::of).filter(line -> !line.isEmpty()).toList();
    }

    /** Empty for an action without a command. */
    public String of(Action action) {
        // A file's name is not a secret, even if a password is spelled the same.
        return action.kind() instanceof ActionKind.ApplyManifests apply
                ? apply(apply)
                : redaction.apply(line(action.kind(), action.namespace()));
    }

    /** {@code kubectl} with the context. */
    public String program() {
        return context.isEmpty() ? "kubectl" : "kubectl --context " + KubectlText.word(context);
    }

    @SuppressWarnings("OrphanedFormatString") // It is for the shell.
    private String line(ActionKind kind, String namespace) {
        return switch (kind) {
            case Wait.PodReady wait -> "until " + kubectl(namespace, wait.arguments()) + "; do sleep 1; done";
            case ActionKind.KubectlCall call ->
                kubectl(namespace, call.arguments()).replace(Actions.NOW, "'\"$(date -u +%FT%TZ)\"'");
            case ActionKind.ExecInTerminal exec -> kubectl(namespace, exec.arguments());
            case ActionKind.Exec exec -> {
                String input = exec.input().isEmpty() ? "" : "printf '%s\\n' " + words(exec.input()) + " | ";
                yield input + kubectl(namespace, exec.arguments());
            }
            case ActionKind.ExecWithId exec ->
                line(exec.command(), namespace) + " \"$(" + line(exec.list(), namespace) + " | grep "
                        + KubectlText.word(exec.row()) + " | cut -d, -f1)\"";
            case ActionKind.ExecInShell exec -> line(exec.exec(), namespace) + " " + exec.rest();
            case ActionKind.AwaitCapacity capacity -> capacity(capacity, namespace);
            case ActionKind.ExecWithSecret exec ->
                "printf " + KubectlText.word(exec.format() + "\\n") + " " + value(exec.value(), namespace) + " | "
                        + kubectl(namespace, exec.exec().withInput("").arguments());
            case ActionKind.AwaitValue await ->
                "until [ \"$(" + line(await.exec(), namespace) + ")\" = " + value(await.value(), namespace)
                        + " ]; do sleep 3; done";
            case ActionKind.DeleteRuns runs ->
                kubectl(namespace, runs.arguments()) + " $("
                        + kubectl(
                                namespace,
                                List.of("get", "cronjob", runs.cronJob(), "-o", "jsonpath={.status.active[*].name}"))
                        + ")";
            case ActionKind.AwaitRuns runs ->
                "while "
                        + kubectl(
                                namespace, List.of("get", "cronjob", runs.cronJob(), "-o", "jsonpath={.status.active}"))
                        + " | grep -q .; do sleep 3; done";
            case ActionKind.AwaitTerminated pods ->
                "while "
                        + kubectl(
                                namespace,
                                List.of("get", "pods", pods.selector(), "-o", "jsonpath={..deletionTimestamp}"))
                        + " | grep -q .; do sleep 3; done";
            case ActionKind.KeepReplicas keep -> keepReplicas(keep, namespace);
            case ActionKind.RunJob run ->
                "(echo "
                        + KubectlText.word(
                                "only statefulstack apply runs job/" + run.job().name()) + "; false)";
            case ActionKind.SystemProcedure procedure -> statefulstack(namespace, procedure.command());
            case ActionKind.CheckVolumes _ -> kubectl("", List.of("get", "storageclasses"));
            case ActionKind.MoveVolumes move ->
                move.pods().stream()
                        .map(pod -> line(new ActionKind.ReplaceMember(move.set(), pod), namespace))
                        .collect(Collectors.joining(" && "));
            case ActionKind.ReplaceMember replace ->
                statefulstack(namespace, List.of("replace", replace.pod(), "--delete-data"));
            case ActionKind.Sleep sleep -> "sleep " + sleep.seconds();
            case ActionKind.ApplyManifests apply -> apply(apply);
            case ActionKind.ManualCommand(String line) -> KubectlText.inContext(context, line);
        };
    }

    /** Only an object that was applied on the client side has a last applied manifest. */
    private String keepReplicas(ActionKind.KeepReplicas keep, String namespace) {
        String name = keep.deployment().paths().getFirst();
        return kubectl(namespace, keep.share()) + " && a=$("
                + kubectl(namespace, List.of("get", name, "-o", "jsonpath={.metadata.annotations}"))
                + ") && case $a in *last-applied-configuration*) "
                + kubectl(namespace, List.of("apply", "view-last-applied", name))
                + " | sed '/^  replicas:/d' | " + kubectl(namespace, List.of("apply", "set-last-applied", "-f", "-"))
                + ";; esac";
    }

    private String statefulstack(String namespace, List<String> arguments) {
        return KubectlText.statefulstack(namespace, arguments.toArray(String[]::new)) + " --yes"
                + (context.isEmpty() ? "" : " --context " + KubectlText.word(context));
    }

    private String value(ActionKind.SecretKey value, String namespace) {
        String path = "jsonpath={.data." + value.key().replace(".", "\\.") + "}";
        return "\"$(" + kubectl(namespace, List.of("get", "secret", value.secret(), "-o", path)) + " | base64 -d)\"";
    }

    private String apply(ActionKind.ApplyManifests apply) {
        if (apply.source().isEmpty()) {
            return "";
        }
        String serverSide = " " + words(ServerSideApply.OPTIONS);
        return switch (apply.side()) {
            case CLIENT -> apply(apply, "");
            case SERVER -> apply(apply, serverSide);
            case BACK_TO_CLIENT -> apply(apply, serverSide) + " && " + apply(apply, "");
        };
    }

    private String apply(ActionKind.ApplyManifests apply, String options) {
        String source = KubectlText.word(apply.source());
        String only = (apply.selector().isEmpty() ? "" : " -l " + KubectlText.word(apply.selector())) + options;
        Kustomized kustomized = apply.documents().isEmpty()
                ? null
                : apply.documents().getFirst().kustomized();
        Substitution substitution = apply.substitution();
        String filter = (apply.namespace() == null ? "" : onlyNamespace(apply.namespace()) + " | ")
                + (substitution == null ? "" : substitution.filter() + " | ");
        if (kustomized != null) {
            return kustomization(kustomized, filter, only);
        }
        // A revision's files are in no folder; their names have a colon, behind more than a drive's letter.
        boolean isRevision = apply.source().indexOf(':') > 1;
        return isRevision || !filter.isEmpty()
                ? (isRevision ? "git show " : "cat ") + source + " | " + filter + program() + " apply -f -" + only
                : program() + " apply -f " + source + only;
    }

    /** kubectl cannot select by namespace. The filter reads YAML in block style, with two spaces of indentation. */
    private static String onlyNamespace(String namespace) {
        return "awk -v ns=" + KubectlText.word(namespace)
                + " 'function out() { if (n \"\" == ns \"\") printf \"%s\", d; d = n = \"\" } /^---/ { out() } { d = d $0 \"\\n\" }"
                + " /^[a-z]/ { m = /^metadata:/ } m && /^  namespace:/ { n = $2; gsub(/[^a-z0-9-]/, \"\", n) } END { out() }'";
    }

    /** Kustomize cannot read a git revision, so that is unpacked first. */
    private String kustomization(Kustomized kustomized, String filter, String only) {
        String folder = kustomized.folder();
        int colon = folder.indexOf(':');
        boolean isRevision = colon > 1;
        String place =
                isRevision ? "\"$d\"" + KubectlText.word("/" + folder.substring(colon + 1)) : KubectlText.word(folder);
        String flag = kustomized.isUnrestricted() ? "--load-restrictor=LoadRestrictionsNone " : "";
        String apply = kustomized.isUnrestricted() || !filter.isEmpty()
                ? "kubectl kustomize " + flag + place + " | " + filter + program() + " apply -f -"
                : program() + " apply -k " + place;
        if (!isRevision) {
            return apply + only;
        }
        return "(d=$(mktemp -d) && trap 'rm -rf \"$d\"' EXIT && git -C \"$(git rev-parse --show-toplevel)\" archive "
                + KubectlText.word(folder.substring(0, colon)) + " | tar -xf - -C \"$d\" && " + apply + only + ")";
    }

    /**
     * Waits for 15 minutes at most. {@code kubectl wait} compares strings, but 1024Gi is stored as 1Ti, and a storage driver may
     * provide more than was requested.
     */
    private String capacity(ActionKind.AwaitCapacity capacity, String namespace) {
        return "(n=0; until " + kubectl(namespace, capacity.arguments())
                + " | awk '{ u = $1; gsub(/[0-9.]/, \"\", u);"
                + " if ($1 * (u ~ /i/ ? 1024 : 1000) ^ (index(\" KMGTPE\", substr(u \" \", 1, 1)) - 1) < "
                + capacity.bytes().setScale(0, RoundingMode.UP).toPlainString()
                + ") less = 1 } END { exit less || NR < "
                + capacity.claims().size() + " }'; do"
                + " [ $((n += 1)) -lt 180 ] || { echo 'the volumes have not grown' >&2; exit 1; }; sleep 5; done)";
    }

    public String kubectl(String namespace, List<String> arguments) {
        return program() + (namespace.isEmpty() ? "" : " -n " + KubectlText.word(namespace)) + " " + words(arguments);
    }

    private static String words(List<String> words) {
        StringJoiner line = new StringJoiner(" ");
        words.forEach(word -> line.add(KubectlText.word(word)));
        return line.toString();
    }
}
