/** Why a connector is not as declared. The Job reports it if it lasts for its patience. */
final class Difference extends Exception {
    private static final long serialVersionUID = 1;

    final String severity;
    final String fix;
    final int patienceSeconds;
    final boolean failsJob;

    private Difference(String severity, String what, String fix, int patienceSeconds, boolean failsJob) {
        super(what);
        this.severity = severity;
        this.fix = fix;
        this.patienceSeconds = patienceSeconds;
        this.failsJob = failsJob;
    }

    static Difference failure(String what, String fix, int patienceSeconds) {
        return new Difference("error", what, fix, patienceSeconds, true);
    }

    /** An error whose fix may wait for this Job, as a migration in a later sync wave does. */
    static Difference error(String what, String fix, int patienceSeconds) {
        return new Difference("error", what, fix, patienceSeconds, false);
    }

    static Difference warning(String what, String fix, int patienceSeconds) {
        return new Difference("warning", what, fix, patienceSeconds, false);
    }

    /** Something that passes by itself while servers start. */
    static Difference pending(String what) {
        return failure(what, "find the cause with statefulstack doctor --ask-servers", 600);
    }
}
