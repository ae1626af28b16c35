package dev.statefulstack.internal.plan.steps;

/**
 * A change of one stack that takes ordered steps. Any other change is plain: Kubernetes rolls it out by itself. Of two that cannot be
 * combined, the user applies the earlier constant first.
 */
public enum ProcedureKind {
    START("the start"),
    /** The StatefulSet is created again for an immutable field, such as the size of volumes that grow. */
    RECREATION("the recreation of the StatefulSet"),
    SCALE_UP("the scale-up"),
    /** Each member is rebuilt on new volumes. */
    VOLUME_MOVE("the move to new volumes"),
    REPLICATION_FACTOR("the new replication factor"),
    SCALE_DOWN("the scale-down"),
    BACKUP_LOCATION("the new backup location"),
    /** An upgrade or a downgrade that has steps of its own. */
    UPGRADE("the new version"),
    SECURE_PHASE("the phase of .secure"),
    STOP("the stop");

    private final String title;

    ProcedureKind(String title) {
        this.title = title;
    }

    /** Returns its name in a sentence, such as "the scale-up". */
    public String title() {
        return title;
    }
}
