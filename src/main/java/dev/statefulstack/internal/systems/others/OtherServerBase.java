package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;

/** A server that has rules but no stack. Its subclass holds the facts and the lint rules, and a nested {@link PlanAndOps} the rest. */
public class OtherServerBase implements SystemSpec, SystemLint {
    private final String name;
    private final List<String> images;

    /** Without images, the server's image has its name. */
    public OtherServerBase(String name, String... images) {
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
