package dev.statefulstack.internal.text.yaml;

import dev.statefulstack.tree.Position;

/**
 * The limits for one file. They are far above handwritten files, chart output and kubectl dumps of large clusters, and low
 * enough that a hostile file costs seconds and a gigabyte at most.
 */
final class Limits {
    static final int BYTES = 64 << 20;

    /** A kubectl dump of ten thousand pods has fewer. */
    private static final int NODES = 5_000_000;

    /** Every use of an alias counts its whole expansion, to stop the billion laughs attack. */
    private static final int ALIASED = 2_000_000;

    static final int DEPTH = 200;

    static final int DOCUMENTS = 100_000;

    /** Further problems would add nothing new. */
    static final int PROBLEMS = 100;

    private int nodes;
    private int aliased;

    int nodes() {
        return nodes;
    }

    void add(Position position) throws Composer.ParseFailure {
        if (nodes >= NODES) {
            throw failure(position, "the file holds more than " + NODES + " values", "split the file");
        }
        nodes++;
    }

    void addAliased(int more, Position position) throws Composer.ParseFailure {
        if (more > Math.min(ALIASED - aliased, NODES - nodes)) {
            throw failure(
                    position,
                    "the file's aliases expand to more than " + ALIASED + " values",
                    "split the file, or replace the aliases with their values");
        }
        nodes += more;
        aliased += more;
    }

    private static Composer.ParseFailure failure(Position position, String what, String fix) {
        return new Composer.ParseFailure(new YamlProblem(YamlProblem.Kind.LIMIT, position, what, fix));
    }
}
