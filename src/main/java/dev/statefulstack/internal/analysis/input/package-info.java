/** Reads one version of the manifests from files or a git revision, and lists the files that it skips. */
@NullMarked
package dev.statefulstack.internal.analysis.input;

import org.jspecify.annotations.NullMarked;
