/** Rules, and the report that collects their findings. Start with {@link Rule}. */
@NullMarked
package dev.statefulstack.internal.findings;

import org.jspecify.annotations.NullMarked;
