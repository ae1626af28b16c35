package dev.statefulstack.internal.junit;

import java.util.List;
import java.util.stream.Collectors;

/** The libraries that {@code LocalServers} needs, and that users do not inherit. */
enum TestDependency {
    TESTCONTAINERS("org.testcontainers", "testcontainers", "2.0.5", "org.testcontainers.DockerClientFactory"),
    BOUNCY_CASTLE("org.bouncycastle", "bcpkix-jdk18on", "1.87", "org.bouncycastle.cert.X509v3CertificateBuilder");

    private final String group;
    private final String artifact;
    private final String version;
    private final String type;

    TestDependency(String group, String artifact, String version, String type) {
        this.group = group;
        this.artifact = artifact;
        this.version = version;
        this.type = type;
    }

    private boolean isPresent() {
        try {
            Class.forName(type, false, TestDependency.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException | NoClassDefFoundError _) {
            return false;
        }
    }

    /** Names all that are missing at once. */
    static void check(List<TestDependency> needed) {
        List<TestDependency> missing =
                needed.stream().filter(each -> !each.isPresent()).toList();
        if (!missing.isEmpty()) {
            throw new StartFailure("the class path lacks "
                    + missing.stream().map(each -> each.artifact).collect(Collectors.joining(" and "))
                    + "\n  why: LocalServers runs on Testcontainers, and signs certificates with Bouncy Castle; both are optional"
                    + "\n  fix: add to pom.xml:"
                    + missing.stream().map(TestDependency::xml).collect(Collectors.joining()));
        }
    }

    private String xml() {
        return "\n    <dependency>"
                + "\n      <groupId>" + group + "</groupId>"
                + "\n      <artifactId>" + artifact + "</artifactId>"
                + "\n      <version>" + version + "</version>"
                + "\n      <scope>test</scope>"
                + "\n    </dependency>";
    }
}
