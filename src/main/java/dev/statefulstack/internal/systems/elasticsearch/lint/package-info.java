/**
 * The checks of manifests that run Elasticsearch, for {@code lint} and for generation. Start with {@link ElasticsearchLint}.
 */
@NullMarked
package dev.statefulstack.internal.systems.elasticsearch.lint;

import org.jspecify.annotations.NullMarked;
