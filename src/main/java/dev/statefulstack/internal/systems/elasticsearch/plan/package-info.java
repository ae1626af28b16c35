/**
 * What a change means for Elasticsearch: the verdicts, risks and steps of {@code plan}. Start with {@link ElasticsearchPlan}.
 */
@NullMarked
package dev.statefulstack.internal.systems.elasticsearch.plan;

import org.jspecify.annotations.NullMarked;
