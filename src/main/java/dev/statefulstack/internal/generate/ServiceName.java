package dev.statefulstack.internal.generate;

/** A Service's namespace-qualified name: {@code kafka.production}. */
public record ServiceName(String name, String namespace) {
    @Override
    public String toString() {
        return name + "." + namespace;
    }
}
