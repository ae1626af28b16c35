package com.example;

import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import java.util.List;

/**
 * Provides the company that the environment variables of {@code run.py} select. They reach the CLI, Maven and the library alike,
 * and one compilation serves all cases. The package is a user's, because findings name the first line outside the library.
 */
public final class BenchmarkProvider implements StackProvider {
    @Override
    public List<Environment> environments() {
        List<String> newTopics = System.getenv("NEW_TOPIC") == null ? List.of() : List.of(System.getenv("NEW_TOPIC"));
        if (System.getenv("COMPANY_SEED") == null) {
            return ReferenceCompany.environments(newTopics);
        }
        return new SeededCompany(number("COMPANY_SEED"), number("COMPANY_APPLICATIONS"), newTopics)
                .environments(number("COMPANY_ENVIRONMENTS"));
    }

    private static int number(String variable) {
        return Integer.parseInt(System.getenv(variable));
    }
}
