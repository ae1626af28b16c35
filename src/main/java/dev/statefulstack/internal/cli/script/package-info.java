/** Runs jshell scripts, explains their compile errors, and caches their classes. Start with {@link ScriptRunner}. */
@NullMarked
package dev.statefulstack.internal.cli.script;

import org.jspecify.annotations.NullMarked;
