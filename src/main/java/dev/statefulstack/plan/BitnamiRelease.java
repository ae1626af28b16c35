package dev.statefulstack.plan;

import dev.statefulstack.internal.text.values.Names;
import org.jspecify.annotations.Nullable;

/**
 * A Helm release of a Bitnami chart. A stack that takes it over reuses its volumes and data.
 *
 * <pre>
 * {@code StatefulStack.kafka("kafka").takesOver(BitnamiRelease.named("kafka"))
 * }</pre>
 */
public final class BitnamiRelease {
    /** The user and group ID of all Bitnami images, which owns the files on the volumes. */
    public static final long USER = 1001;

    private final @Nullable String name;

    private BitnamiRelease(@Nullable String name) {
        this.name = name;
    }

    /**
     * Refers to the release with this name.
     *
     * @param name the release name, as {@code helm list} shows it
     */
    public static BitnamiRelease named(String name) {
        return new BitnamiRelease(name);
    }

    /** Returns the release name, which is the value of the label {@code app.kubernetes.io/instance} on its objects. */
    public String name() {
        return name == null ? "" : name;
    }

    /** Returns the default name of the objects that this chart creates. Source: bitnami/common, common.names.fullname. */
    public String fullName(String chart) {
        String full = name().contains(chart) ? name() : name() + "-" + chart;
        return full.substring(0, Math.min(full.length(), Names.LABEL));
    }

    /** Returns the Java expression that creates this value. */
    @Override
    public String toString() {
        return "BitnamiRelease.named(" + (name == null ? "null" : '"' + name + '"') + ")";
    }
}
