/**
 * The API for Elasticsearch. Start with {@link dev.statefulstack.elasticsearch.ElasticsearchStack}. The rest is in
 * {@code internal.systems.elasticsearch}.
 */
@NullMarked
package dev.statefulstack.elasticsearch;

import org.jspecify.annotations.NullMarked;
