/** What {@code import} reads from manifests that run Elasticsearch. Start with {@link ElasticsearchImport}. */
@NullMarked
package dev.statefulstack.internal.systems.elasticsearch.importer;

import org.jspecify.annotations.NullMarked;
