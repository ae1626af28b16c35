/**
 * Generates the manifests for Valkey and Redis: its options, validators, configuration, logins, backups and alerts. The folders
 * below use its facts. Start with {@link Valkey}.
 */
@NullMarked
package dev.statefulstack.internal.systems.valkey;

import org.jspecify.annotations.NullMarked;
