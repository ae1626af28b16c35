package dev.statefulstack.internal.cli.script;

/**
 * Replays a failure of a cached run without executing anything. It throws the exception at the same call, so that jshell
 * can map it to the script's lines.
 */
final class FailureReplay extends DryExecution {
    private final Throwable failure;
    private int callsBefore;

    /** @param callsBefore the number of calls that succeeded */
    FailureReplay(int callsBefore, Throwable failure) {
        this.callsBefore = callsBefore;
        this.failure = failure;
    }

    @Override
    public String invoke(String className, String method) throws RunException {
        if (callsBefore-- == 0) {
            throw thrown(failure);
        }
        return "";
    }
}
