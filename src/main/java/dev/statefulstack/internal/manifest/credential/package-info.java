/** Finds the Secrets that manifests need, and what each of their keys is for. Start with {@link SecretNeeds}. */
@NullMarked
package dev.statefulstack.internal.manifest.credential;

import org.jspecify.annotations.NullMarked;
