/**
 * The API for Elasticsearch, and the generation that nothing else needs. Start with
 * {@link dev.statefulstack.elasticsearch.ElasticsearchStack}. The rest is in {@code internal.systems.elasticsearch}.
 */
@NullMarked
package dev.statefulstack.elasticsearch;

import org.jspecify.annotations.NullMarked;
