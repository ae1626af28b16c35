/**
 * Generates the manifests for Apache Cassandra: its options, validators, configuration, logins, backups and alerts. The folders
 * below use its facts. Start with {@link Cassandra}.
 */
@NullMarked
package dev.statefulstack.internal.systems.cassandra;

import org.jspecify.annotations.NullMarked;
