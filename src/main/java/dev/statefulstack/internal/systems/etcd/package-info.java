/**
 * Generates the manifests for etcd: its options, validators, configuration, logins, backups and alerts. The folders below use
 * its facts. Start with {@link Etcd}.
 */
@NullMarked
package dev.statefulstack.internal.systems.etcd;

import org.jspecify.annotations.NullMarked;
