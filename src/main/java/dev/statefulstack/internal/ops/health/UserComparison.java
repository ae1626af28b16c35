package dev.statefulstack.internal.ops.health;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.Node;
import java.util.List;

/**
 * Finds what a login would lose when a rotation replaces its user. The new user gets only what is declared, so the difference between
 * the two is what somebody has added. Restrictions count like permissions.
 */
public interface UserComparison {
    /** A running member. Each method throws unless it has a complete answer. */
    interface Member {
        Workload set();

        String name();

        /**
         * Runs a command in the administrator's {@linkplain StackOps#shell shell}, and returns its standard output.
         *
         * @param complete is found only in a whole answer
         */
        String ask(List<String> command, String input, String complete);

        /** Parses JSON from an answer. */
        Node parse(String json);

        /** Returns the exception for an answer that is not understood. */
        RuntimeException unreadable(String why);
    }

    /**
     * A login's two users. The names have only lowercase letters, digits, hyphens and dots.
     *
     * @param members never empty; the ready ones that serve clients come first
     */
    record Users(String login, String old, String next, List<Member> members) {
        public Member server() {
            return members.getFirst();
        }
    }

    /**
     * Something that only the old user has.
     *
     * @param command gives it to the new user in the administrator's shell; empty if the stack has to change
     * @param change what to change in the stack; empty if there is a command
     */
    record Loss(String what, List<String> command, String change) {
        public static Loss fixedBy(String what, List<String> command) {
            return new Loss(what, List.copyOf(command), "");
        }

        public static Loss fixedInStack(String what, String change) {
            return new Loss(what, List.of(), change);
        }
    }

    /** Returns the losses that show before the new user exists. */
    default List<Loss> inConfiguration(Users users) {
        return List.of();
    }

    /** Returns the other losses, once the servers have both users. */
    default List<Loss> inServers(Users users) {
        return List.of();
    }
}
