package dev.statefulstack.maven;

/** Rewrites a command's advice, which names flags, for Maven's users, who type properties. */
final class Flags {
    private Flags() {}

    /** Leaves the flags of kubectl and the servers' tools alone. */
    static String ofApply(String text) {
        return (text.contains("statefulstack secrets --") ? ofSecrets(text) : text)
                .replaceAll("add --(done|accept-risk) ", "add --$1=")
                .replace("add --accept-risk", "add -Dstatefulstack.acceptRisk")
                .replaceAll("add --(details|done|repair|yes)\\b", "add -Dstatefulstack.$1")
                .replaceAll("(with|add|leave out|or) --context\\b", "$1 -Dstatefulstack.context")
                .replace("--delete-data", "-Dstatefulstack.deleteData")
                .replace("--end-rollback", "-Dstatefulstack.endRollback")
                .replace("--ignore-gitops", "-Dstatefulstack.ignoreGitops");
    }

    static Library.Outcome ofPlan(Library.Outcome outcome) {
        String out = outcome.out().replace("add --details.\n", "add -Dstatefulstack.details.\n");
        return ofKustomize(new Library.Outcome(outcome.exitCode(), out, outcome.warnings(), outcome.failure()));
    }

    static Library.Outcome ofKustomize(Library.Outcome outcome) {
        return new Library.Outcome(
                outcome.exitCode(),
                ofKustomize(outcome.out()),
                ofKustomize(outcome.warnings()),
                ofKustomize(outcome.failure()));
    }

    private static String ofKustomize(String text) {
        return text.replace("with --kustomize", "with -Dstatefulstack.kustomize")
                .replace("pass --remote-bases", "pass -Dstatefulstack.remoteBases");
    }

    static String ofSecrets(String text) {
        return text.replace("statefulstack secrets --", "mvn compile statefulstack:secrets --")
                .replaceAll("--(create|print|renew|offline|pause|check)(?![\\w-])", "-Dstatefulstack.secrets.$1")
                .replace("--print-steps", "-Dstatefulstack.secrets.printSteps")
                .replaceAll("(with|add) --rotate ", "$1 -Dstatefulstack.secrets.rotate=")
                .replace("--ignore-data ", "-Dstatefulstack.secrets.ignoreData=");
    }
}
