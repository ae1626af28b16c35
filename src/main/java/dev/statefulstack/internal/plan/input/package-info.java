/**
 * Reads one version of the manifests from files or a git revision, and lists the files that it skips. Start with
 * {@link VersionFiles}.
 */
@NullMarked
package dev.statefulstack.internal.plan.input;

import org.jspecify.annotations.NullMarked;
