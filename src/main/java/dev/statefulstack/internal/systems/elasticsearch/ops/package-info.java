/**
 * How commands work with a running Elasticsearch: health checks, roles, clients, and the steps that replace a member. Start
 * with {@link ElasticsearchOps}.
 */
@NullMarked
package dev.statefulstack.internal.systems.elasticsearch.ops;

import org.jspecify.annotations.NullMarked;
