package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Phase;

/** How far a stack is on its way to {@code secure()}, in order. The annotation {@link Labels#SECURE} shows it to the commands. */
public enum SecureState {
    NONE("", "the stack without .secure"),
    PREPARE("prepare", ".secure(Phase.PREPARE)"),
    SWITCH("switch", ".secure(Phase.SWITCH)"),
    SECURE("true", ".secure()");

    private final String annotation;
    private final String call;

    SecureState(String annotation, String call) {
        this.annotation = annotation;
        this.call = call;
    }

    public static SecureState of(Phase phase) {
        return phase == Phase.PREPARE ? PREPARE : SWITCH;
    }

    /** Returns the state that the annotation's value names; an empty string is that of an object without it. */
    public static SecureState ofAnnotation(String value) {
        for (SecureState state : values()) {
            if (state.annotation.equals(value)) {
                return state;
            }
        }
        return SECURE;
    }

    public String annotation() {
        return annotation;
    }

    /** Returns what the user writes for it. */
    public String call() {
        return call;
    }

    /** Returns whether the servers still accept the connections that they had before. */
    public boolean isPhase() {
        return this == PREPARE || this == SWITCH;
    }

    /** Returns whether the members use their certificate among each other. */
    public boolean hasSwitched() {
        return this == SWITCH || this == SECURE;
    }

    /** Returns the following state; the last one has none, and returns itself. */
    public SecureState next() {
        return this == NONE ? PREPARE : this == PREPARE ? SWITCH : SECURE;
    }
}
