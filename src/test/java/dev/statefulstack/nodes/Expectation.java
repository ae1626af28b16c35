package dev.statefulstack.nodes;

/**
 * What a stage may cost. Its action must always succeed, so an action that expects a refusal asserts that refusal.
 *
 * @param restarts a regular expression for the containers that may restart, as {@code pod/container}
 * @param mayLoseWrites true if the server does not promise to keep acknowledged writes in this stage
 */
record Expectation(Budget budget, String restarts, boolean mayLoseWrites) {
    static final Expectation PLANNED = new Expectation(Budget.PLANNED, "", false);

    Expectation within(Budget other) {
        return new Expectation(other, restarts, mayLoseWrites);
    }

    Expectation restarting(String containers) {
        return new Expectation(budget, containers, mayLoseWrites);
    }

    Expectation losingWrites() {
        return new Expectation(budget, restarts, true);
    }
}
