package dev.statefulstack.nodes;

/** How long writes may be down in a stage. A budget above the first two needs a cause in upstream's design. */
public enum Budget {
    PLANNED(15, "a planned operation"),
    FAILURE(60, "a single failure"),
    FULL_STOP(300, "all members stop at once, and must start and elect a leader again");

    final int seconds;
    final String cause;

    Budget(int seconds, String cause) {
        this.seconds = seconds;
        this.cause = cause;
    }
}
