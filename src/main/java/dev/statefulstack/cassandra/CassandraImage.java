package dev.statefulstack.cassandra;

import dev.statefulstack.internal.systems.cassandra.CassandraDistribution;

/**
 * Declares the version of a custom Cassandra image that cannot be recognised by its name and tag.
 *
 * <pre>
 * {@code .image("registry.example.com/base/database@sha256:...", CassandraImage.official("5.0.8"))
 * }</pre>
 */
public final class CassandraImage {
    final CassandraDistribution value;

    CassandraImage(CassandraDistribution value) {
        this.value = value;
    }

    /**
     * Declares that the image is compatible with the Docker official image {@code cassandra}.
     *
     * @param version the Cassandra version, such as {@code 5.0.8}
     */
    public static CassandraImage official(String version) {
        return new CassandraImage(CassandraDistribution.official(version));
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
