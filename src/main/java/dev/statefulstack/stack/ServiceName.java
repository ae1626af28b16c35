package dev.statefulstack.stack;

/** A Service's namespace-qualified name: {@code kafka.production}. */
record ServiceName(String name, String namespace) {
    @Override
    public String toString() {
        return name + "." + namespace;
    }
}
