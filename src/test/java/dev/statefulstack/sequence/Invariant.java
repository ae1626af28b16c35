package dev.statefulstack.sequence;

/** What must hold in every sequence. */
public enum Invariant {
    /** Nothing is deleted that no plan has listed. */
    DELETES_AS_PLANNED,
    /** No ready member is disrupted while another is unavailable, except in a full stop. */
    DISRUPTS_SAFELY,
    /** No member is removed while it has data that should have moved. */
    KEEPS_DATA,
    /** A command that reports success has done what it was asked for. */
    SUCCESS_IS_TRUE,
    /** Without a fault, a command on healthy stacks finishes, pauses in a healthy state for a flag that it lacks, or names an expected {@link Refusal}. */
    FINISHES,
    /** {@code status} exits with code 0 only if the stacks are healthy. */
    STATUS_IS_TRUE,
    /** Following the printed advice reaches a healthy stack within three commands. */
    NO_DEAD_END,
    /** A finished or abandoned operation leaves nothing behind. */
    NOTHING_LEFT,
    /** A server never starts on data of another major version that it cannot read, such as a newer one. */
    READABLE_DATA
}
