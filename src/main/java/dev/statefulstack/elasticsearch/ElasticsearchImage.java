package dev.statefulstack.elasticsearch;

import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchDistribution;

/**
 * Declares which image a custom image is compatible with, if the stack cannot recognise it by its name.
 *
 * <pre>
 * {@code .image("registry.example.com/base/search@sha256:...", ElasticsearchImage.official("9.2.4"))
 * }</pre>
 */
public final class ElasticsearchImage {
    final ElasticsearchDistribution value;

    ElasticsearchImage(ElasticsearchDistribution value) {
        this.value = value;
    }

    /**
     * Declares that the image is compatible with {@code docker.elastic.co/elasticsearch/elasticsearch}.
     *
     * @param version the Elasticsearch version in the image, such as {@code 9.2.4}
     */
    public static ElasticsearchImage official(String version) {
        return new ElasticsearchImage(ElasticsearchDistribution.official(version));
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
