package dev.statefulstack.internal.cli.project;

/** A progress listener. Called from several threads. */
@FunctionalInterface
public interface Progress {
    Progress NONE = stacks -> {};

    /** Reports that this many more stacks are done. */
    void add(int stacks);
}
