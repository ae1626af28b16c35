/** PostgreSQL. */
@NullMarked
package dev.statefulstack.postgresql;

import org.jspecify.annotations.NullMarked;
