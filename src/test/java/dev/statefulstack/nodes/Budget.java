package dev.statefulstack.nodes;

/** How long writes may be down in a stage. A budget above the first two needs a cause in upstream's design. */
public enum Budget {
    PLANNED(15, "a planned operation"),
    FAILURE(60, "a single failure"),
    FULL_STOP(300, "all members stop at once, and must start and elect a leader again"),
    NO_SPARE_MEMBER(120, "a member restarts that no other can stand in for, as in a quorum of one or two"),
    /** RabbitMQ's net_ticktime is 60 s. */
    SILENT_PEER(120, "the server waits for its timeouts, because a machine without power closes no connection"),
    CLIENT_CUT_OFF(180, "the client reaches only a minority for 45 s, and then has to reconnect"),
    AWAITED_PRIMARY(300, "Valkey replicates asynchronously, so writes wait for the only member that has them all"),
    LOST_QUORUM(300, "most members are down or empty, so the rest refuses writes until they have recovered"),
    FULL_VOLUMES(600, "no member can write until the volumes have room, and one that has crashed replays its log"),
    INTERRUPTED_STOP(900, "a change needs a full stop, which lasts until the user repeats the interrupted command");

    final int seconds;
    final String cause;

    Budget(int seconds, String cause) {
        this.seconds = seconds;
        this.cause = cause;
    }
}
