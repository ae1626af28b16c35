/** Elasticsearch and OpenSearch: the stack, its checks, and its support in {@code plan} and {@code doctor}. */
@NullMarked
package dev.statefulstack.elasticsearch;

import org.jspecify.annotations.NullMarked;
