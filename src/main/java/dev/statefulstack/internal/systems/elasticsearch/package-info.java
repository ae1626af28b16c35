/**
 * Generates the manifests for Elasticsearch: its options, validators, configuration, logins, backups and alerts. The folders
 * below use its facts. Start with {@link Elasticsearch}.
 */
@NullMarked
package dev.statefulstack.internal.systems.elasticsearch;

import org.jspecify.annotations.NullMarked;
