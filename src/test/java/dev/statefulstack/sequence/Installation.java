package dev.statefulstack.sequence;

import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** A namespace with running stacks, as a user and an observer see it. It is all that sequences know of the cluster and the CLI. */
public interface Installation {
    /**
     * How a command has ended.
     *
     * @param message why it has stopped; empty after a success or a kill
     * @param writes a description of each, for {@link Interruption}
     * @param deleted the names of the stacks' objects that it has deleted
     */
    record Result(int exitCode, String output, String message, List<String> writes, Set<String> deleted) {
        public static final int PAUSED = 3;
        public static final int KILLED = 137;

        public boolean isSuccess() {
            return exitCode == 0;
        }
    }

    /** Runs the CLI, and answers yes. */
    Result run(Command command, List<Declaration> script, Interruption interruption);

    /** Returns the manifests that a declaration stands for here. */
    String manifests(Declaration declared);

    void suffer(Event.Incident incident);

    /** Returns the objects of a kind, such as {@code statefulset}. */
    List<? extends JsonNode> objects(String kind);

    /** Returns where the servers of a stack disagree with its pods, such as a voter without a pod. */
    List<String> membershipProblems(String stack);

    /** Returns the temporary settings that the servers of a stack have, such as throttles. */
    List<String> temporarySettings(String stack);

    /** Returns the harm that was seen so far, which the objects need not show. */
    Map<Invariant, String> harm();
}
