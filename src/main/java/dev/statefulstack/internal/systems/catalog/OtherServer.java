package dev.statefulstack.internal.systems.catalog;

import dev.statefulstack.internal.systems.system.SystemLint;
import dev.statefulstack.internal.systems.system.SystemSpec;
import java.util.List;

/** A server that has rules but no stack. Its subclass holds the facts and the lint rules, and a nested {@link PlanAndOps} the rest. */
class OtherServer implements SystemSpec, SystemLint {
    private final String name;
    private final List<String> images;

    /** Without images, the server's image has its name. */
    OtherServer(String name, String... images) {
        this.name = name;
        this.images = images.length == 0 ? List.of(name) : List.of(images);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<String> images() {
        return images;
    }

    @Override
    public SystemSpec spec() {
        return this;
    }
}
