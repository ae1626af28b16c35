package dev.statefulstack.sequence;

/** One line of a {@link Sequence}. Every event is valid in every state, so that the {@link Shrinker} can drop any other. */
public sealed interface Event {
    /** Reads what {@code toString} writes. */
    static Event parse(String line) {
        String[] parts = line.strip().split(" ! ", 2);
        String[] words = parts[0].split("[ =]", -1);
        return switch (words[0]) {
            case "edit" -> new Edit(words[1], words[2], words[3]);
            case "revert" -> new Revert();
            case "fix" -> new Fix();
            case "incident" -> new Incident(Incident.Kind.valueOf(words[1]), words.length > 2 ? words[2] : "");
            default ->
                new Run(Command.parse(parts[0]), parts.length == 1 ? Interruption.NONE : Interruption.parse(parts[1]));
        };
    }

    /** Returns the one stack that it concerns; empty otherwise. */
    default String stack() {
        return "";
    }

    /** The user changes a setting in the script. */
    record Edit(String stack, String setting, String value) implements Event {
        @Override
        public String toString() {
            return "edit " + stack + " " + setting + "=" + value;
        }
    }

    /** The user takes back the latest group of edits. */
    record Revert() implements Event {
        @Override
        public String toString() {
            return "revert";
        }
    }

    /** The user follows the printed advice once. */
    record Fix() implements Event {
        @Override
        public String toString() {
            return "fix";
        }
    }

    /** The user runs a command. */
    record Run(Command command, Interruption interruption) implements Event {
        @Override
        public String stack() {
            return command.stack();
        }

        @Override
        public String toString() {
            return command + (interruption.equals(Interruption.NONE) ? "" : " ! " + interruption);
        }
    }

    /** Something happens between two commands, to a pod or a stack. */
    record Incident(Kind kind, String target) implements Event {
        public enum Kind {
            /** The pod is not ready until time passes. */
            MEMBER_GOES_DOWN,
            /** A drain evicts the pod if its PodDisruptionBudget allows that. In a held rollout, it returns with the new template. */
            POD_IS_EVICTED,
            /** The pod is not ready until it has a new volume. */
            DISK_IS_LOST,
            /** The pod stays ready, but needs a new volume. */
            DATA_IS_CORRUPT,
            /** An application creates a partition on the newest brokers that accept one. */
            PARTITION_IS_CREATED,
            /** Members that were down or slow become ready, and Jobs and rollouts finish. */
            TIME_PASSES
        }

        @Override
        public String stack() {
            return Command.stackOf(target);
        }

        @Override
        public String toString() {
            return ("incident " + kind + " " + target).strip();
        }
    }
}
