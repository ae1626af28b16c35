package dev.statefulstack.internal.maven;

import java.nio.charset.Charset;
import java.util.function.Consumer;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.logging.Log;

/**
 * Writes to Maven's log without losing characters. The log uses the locale's charset, and prints a question mark for any
 * other character. So text with such characters is written as UTF-8 bytes, after an empty log line with its level.
 */
final class Results {
    private static final Charset LOG_CHARSET =
            Charset.forName(System.getProperty("stdout.encoding"), Charset.defaultCharset());

    private final Log log;
    private final String mavenVersion;

    Results(Log log, String mavenVersion) {
        this.log = log;
        this.mavenVersion = mavenVersion;
    }

    /** Returns whether Maven can print the text, for example as the message of a failed goal. */
    boolean isPrintable(String text) {
        return LOG_CHARSET.newEncoder().canEncode(text);
    }

    void info(String text) throws MojoExecutionException {
        if (log.isInfoEnabled()) {
            write(log::info, text);
        }
    }

    void warn(String text) throws MojoExecutionException {
        if (log.isWarnEnabled()) {
            write(log::warn, text);
        }
    }

    void error(String text) throws MojoExecutionException {
        write(log::error, text);
    }

    private void write(Consumer<String> level, String text) throws MojoExecutionException {
        if (isPrintable(text)) {
            level.accept(text);
        } else {
            level.accept("");
            GoalOutput.write(text.strip() + "\n", null, mavenVersion);
        }
    }
}
