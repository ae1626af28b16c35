package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.text.redact.Redactor;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A server-side dry run. It stores nothing, so it cannot validate an object whose {@link Prerequisites} the same apply changes. */
final class ServerDryRun {
    /** The prefix that kubectl adds to the API server's message. */
    private static final Pattern PREAMBLE = Pattern.compile(
            "(?s)^.*\"STDIN\": |^(error: )?resource mapping not found .*?: (?=no matches)|^Error from server [^:]*: ");

    /** The message of Kubernetes' authorizers. Admission plugins word their denials differently. */
    private static final Pattern NOT_ALLOWED = Pattern.compile(" cannot (create|patch|update|get) resource ");

    private static final String WARNING = "Warning: ";

    private final Cluster cluster;
    private final List<Document> manifests;
    private final Redactor redactor;
    private final PrintStream err;

    ServerDryRun(Cluster cluster, List<Document> manifests, PrintStream err) {
        this.cluster = cluster;
        this.manifests = manifests;
        redactor = Document.redactor(manifests);
        this.err = err;
    }

    /** Returns the error for each object that could be validated; empty for those that the API server accepts. */
    Map<Document, String> answers(Predicate<Document> which) {
        List<Document> asked = manifests.stream()
                .filter(which)
                .filter(document -> !document.kind().equals("Secret"))
                .toList();
        Map<Document, String> answers = new LinkedHashMap<>();
        boolean mayAsk = true;
        for (ApplyCall call : ApplyCall.of(asked, _ -> false)) {
            mayAsk &= ask(call, answers);
        }
        if (!mayAsk) {
            err.println(
                    "note: the server-side dry run skipped objects that you have no permission to apply. A dry run changes"
                            + " nothing, but needs the same RBAC permissions.");
        }
        return answers;
    }

    /** Adds the answers for one call's objects, and returns whether the user may apply all of them. */
    private boolean ask(ApplyCall call, Map<Document, String> answers) {
        Kube.Result all = tryApply(call);
        all.err()
                .lines()
                // Other tools than kubectl apply leave that annotation out.
                .filter(line -> line.startsWith(WARNING) && !line.contains("last-applied-configuration"))
                .distinct()
                .forEach(line -> err.println(Printable.line("the API server: " + redacted(line))));
        List<String> taken = new ArrayList<>(all.out().lines().toList());
        boolean mayAsk = true;
        for (Document document : call.manifests()) {
            // kubectl prints the errors for several objects in no fixed order.
            String noNamespace = "namespaces \"" + document.namespace() + "\" not found";
            String answer = taken.remove(resource(document))
                    ? ""
                    : all.err().contains(noNamespace)
                            ? noNamespace
                            : refusal(new ApplyCall(List.of(document), call.isServerSide()));
            if (NOT_ALLOWED.matcher(answer).find()) {
                mayAsk = false;
            } else if (answer.isEmpty() || !awaitsPrerequisite(document, answer)) {
                answers.put(document, redacted(PREAMBLE.matcher(answer).replaceFirst("")));
            }
        }
        return mayAsk;
    }

    /** The API server quotes the values that it rejects. */
    private String redacted(String answer) {
        return redactor.message(Redactor.text(answer));
    }

    /** Whether applying the manifests can remove the error's cause. A prerequisite that the cluster already has changes nothing. */
    private boolean awaitsPrerequisite(Document rejected, String error) {
        for (Document prerequisite : Prerequisites.behind(error, rejected, manifests)) {
            // A missing object is normal in a first apply, and needs no note.
            if (error.contains("\" not found")) {
                return true;
            }
            if (!AppliedManifest.isIn(cluster.live(List.of(prerequisite)), prerequisite)) {
                err.println(Printable.line("note: the server-side dry run skipped " + rejected
                        + ", which depends on the new " + prerequisite));
                return true;
            }
        }
        return false;
    }

    private String refusal(ApplyCall call) {
        Kube.Result result = tryApply(call);
        return result.isSuccess() ? "" : result.err();
    }

    /** A failure without a message is neither an acceptance nor a rejection. */
    private Kube.Result tryApply(ApplyCall call) {
        Kube.Result result = call.run(cluster.kube(), Cluster.TIMEOUT, "--dry-run=server", "-o", "name");
        if (!result.isSuccess()
                && (result.exitCode() != 1 || result.err().lines().allMatch(line -> line.startsWith(WARNING)))) {
            throw new UnusableInputException("kubectl cannot run the server-side dry run: " + result.problem());
        }
        return result;
    }

    /** {@code statefulset.apps/kafka}. */
    private static String resource(Document document) {
        String group = document.group();
        return document.kind().toLowerCase(Locale.ROOT) + (group.isEmpty() ? "" : "." + group) + "/" + document.name();
    }
}
