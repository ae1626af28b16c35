package dev.statefulstack.internal.model;

import java.util.Locale;

/** An application framework that reads its configuration properties from environment variables. */
public enum Framework {
    SPRING_BOOT,
    QUARKUS;

    /**
     * Returns the variable that sets a property. Spring Boot's relaxed binding drops dashes, and MicroProfile Config replaces them.
     */
    public String variable(String property) {
        String name = this == SPRING_BOOT ? property.replace("-", "") : property;
        StringBuilder variable = new StringBuilder(name.length());
        name.codePoints().forEach(c -> variable.append(c < 128 && Character.isLetterOrDigit(c) ? (char) c : '_'));
        return variable.toString().toUpperCase(Locale.ROOT);
    }

    /** Returns the same string for all variables that set one property. Spring Boot also accepts an underscore for a dash. */
    public String canonical(String variable) {
        return this == SPRING_BOOT ? variable.replace("_", "") : variable;
    }

    /** Returns whether the framework would take a server's plain variable for one of its own properties. */
    public boolean misreads(String variable) {
        // The application's HTTP server.
        return this == SPRING_BOOT
                && variable.contains("SERVER_")
                && variable.matches("(MANAGEMENT_)?SERVER_(ADDRESS|PORT)");
    }
}
