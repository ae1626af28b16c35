package dev.statefulstack.internal.model;

import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A serious vulnerability in a system's image: one row of its {@link Releases}.
 *
 * @param id the CVE or GHSA ID, or the name of a security release
 * @param since the first affected version; null if all earlier versions are affected
 * @param fixed the first fixed version of each series that has one, oldest first. Series after the last have the fix too
 * @param precondition the server setting without which a server is not affected; empty if there is none
 */
public record Advisory(
        String id,
        String impact,
        @Nullable Version since,
        List<Version> fixed,
        String precondition,
        @Nullable Mitigation mitigation) {
    /** The date on which upstream's advisories were last read. {@code src/release/versions.sh} reports when to read them again. */
    public static final String READ = "2027-01-01";

    /**
     * Affects Java 17 and later. Java 8 does not start with the flag. Source: apache/kafka-site 9889acf1,
     * java4shell-cve-2026-114938.md.
     */
    public static final Advisory JVM_BASE64 = of("CVE-2026-114938", "remote code execution in the JVM's Base64 decoder")
            .mitigatedBy(new DisabledJvmFlag("UseBASE64Intrinsics"));

    public Advisory {
        fixed = List.copyOf(fixed);
    }

    /** What upstream advises, besides an upgrade. */
    public sealed interface Mitigation {}

    /** A JVM feature without which an affected version is safe. */
    public record DisabledJvmFlag(String name) implements Mitigation {
        @Override
        public String toString() {
            return "-XX:-" + name;
        }
    }

    /** A server setting that the fix introduces, and without which a fixed version stays vulnerable. */
    public record Limit(String key, long value) implements Mitigation {
        @Override
        public String toString() {
            return key + "=" + value;
        }
    }

    /** Returns an advisory that affects all versions. */
    public static Advisory of(String id, String impact) {
        return new Advisory(id, impact, null, List.of(), "", null);
    }

    public Advisory since(String version) {
        return new Advisory(id, impact, Releases.version(version), fixed, precondition, mitigation);
    }

    public Advisory fixedIn(String... versions) {
        List<Version> all = new ArrayList<>();
        for (String version : versions) {
            all.add(Releases.version(version));
        }
        return new Advisory(id, impact, since, all, precondition, mitigation);
    }

    public Advisory onlyWith(String setting) {
        return new Advisory(id, impact, since, fixed, setting, mitigation);
    }

    public Advisory mitigatedBy(Mitigation advice) {
        return new Advisory(id, impact, since, fixed, precondition, advice);
    }

    /** Returns whether this version has the vulnerability, and lacks its fix. */
    public boolean affects(Version version) {
        for (int i = 0; i < fixed.size(); i++) {
            Version fix = fixed.get(i);
            if (version.isAtLeast(fix) && (i == fixed.size() - 1 || fix.sharesSeriesWith(version))) {
                return false;
            }
        }
        return since == null || version.isAtLeast(since);
    }
}
