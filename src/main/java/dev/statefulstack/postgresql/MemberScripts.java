package dev.statefulstack.postgresql;

import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.plan.MembersFile;
import dev.statefulstack.plan.SecurePaths;
import dev.statefulstack.plan.Template;

/** The scripts in a member's pod. Their placeholders for TLS leave no trace unless the stack is secure. */
final class MemberScripts {
    private static final String TLS_MODULE = "members_tls";

    private MemberScripts() {}

    static CustomStack addTo(CustomStack members, PostgreSqlConfig config, PostgreSqlSecurityMode mode) {
        CustomStack member = members.file(Patroni.SCRIPT, member(mode))
                .file(Patroni.FOLDER + PostgreSqlConfig.FILE, config.text())
                .file(Patroni.FOLDER + "primary.sh", primary(mode.membersUseTls()))
                .file(
                        Patroni.FOLDER + "collations.sh",
                        Template.load("postgresql/collations.sh").fill());
        return mode.hasMembersCertificate()
                ? member.file(
                        Patroni.FOLDER + TLS_MODULE + ".py",
                        Template.load("postgresql/" + TLS_MODULE + ".py")
                                .fill("members", SecurePaths.MEMBERS, "clients-ca", PostgreSqlConfig.CLIENTS_CA))
                : member;
    }

    private static String member(PostgreSqlSecurityMode mode) {
        boolean hasTls = mode.hasMembersCertificate();
        String function = mode.membersUseTls() ? ".secured" : ".prepared";
        return Template.load("postgresql/member.py")
                .fill(
                        Timeouts.PLACEHOLDER,
                        Timeouts.PRINT_OPTIONS,
                        "members",
                        MembersFile.FILE,
                        "import-tls",
                        hasTls ? "\nimport " + TLS_MODULE : "",
                        "config",
                        hasTls ? TLS_MODULE + function + "(config, RUN)" : "config",
                        "tls-handler",
                        hasTls ? ", " + TLS_MODULE + ".handler()" : "",
                        "scheme",
                        mode.apiScheme());
    }

    /** It connects by IP address, which is not in the certificate. */
    private static String primary(boolean verifies) {
        String verification =
                " PGSSLMODE=verify-ca PGSSLROOTCERT=" + PostgreSqlConfig.CLIENTS_CA + " PGCHANNELBINDING=require";
        return Template.load("postgresql/primary.sh")
                .fill(Timeouts.PLACEHOLDER, Timeouts.PRINT_OPTIONS, "verification", verifies ? verification : "");
    }
}
