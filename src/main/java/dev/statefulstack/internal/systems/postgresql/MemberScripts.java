package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.internal.model.MembersFile;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.text.values.Template;

/** The scripts in a member's pod. Their placeholders leave no trace unless the stack has the option. */
final class MemberScripts {
    private static final String TLS_MODULE = "members_tls";
    private static final String BEFORE_STOP = Patroni.FOLDER + "before_stop.py";

    private MemberScripts() {}

    static CustomStack addTo(
            CustomStack members, PostgreSqlConfig config, PostgreSqlSecurityMode mode, boolean hasSlots) {
        CustomStack member = members.file(Patroni.SCRIPT, member(mode, hasSlots))
                .file(Patroni.FOLDER + PostgreSqlConfig.FILE, config.text())
                .file(Patroni.FOLDER + "primary.sh", primary(mode.membersUseTls()))
                .file(
                        Patroni.FOLDER + "collations.sh",
                        Template.load("postgresql/collations.sh").fill())
                .file(
                        Patroni.FOLDER + "strict_mode.py",
                        Template.load("postgresql/strict_mode.py").fill())
                .file(
                        Patroni.FOLDER + "scram.py",
                        Template.load("postgresql/scram.py").fill())
                .file(Patroni.FOLDER + "peers.py", peers(mode.membersUseTls()))
                .file(
                        BEFORE_STOP,
                        Template.load("postgresql/before_stop.py")
                                .fill("api-ca", mode.membersUseTls() ? PostgreSqlConfig.MEMBERS_CA : ""))
                .beforeStop("python3", BEFORE_STOP);
        if (hasSlots) {
            member = member.file(
                    FailoverSlots.SCRIPT, Template.load("postgresql/slots.py").fill());
        }
        return mode.hasMembersCertificate()
                ? member.file(
                        Patroni.FOLDER + TLS_MODULE + ".py",
                        Template.load("postgresql/" + TLS_MODULE + ".py")
                                .fill("members", SecurePaths.MEMBERS, "clients-ca", PostgreSqlConfig.CLIENTS_CA))
                : member;
    }

    private static String member(PostgreSqlSecurityMode mode, boolean hasSlots) {
        boolean hasTls = mode.hasMembersCertificate();
        String function = mode.membersUseTls() ? ".secured" : ".prepared";
        return Template.load("postgresql/member.py")
                .fill(
                        Timeouts.PLACEHOLDER,
                        Timeouts.PRINT_OPTIONS,
                        "members",
                        MembersFile.FILE,
                        "only-joins",
                        BackupPaths.ONLY_JOINS,
                        "all-empty",
                        BootstrapGate.ALL_EMPTY,
                        "import-tls",
                        hasTls ? "\nimport " + TLS_MODULE : "",
                        "config",
                        hasTls ? TLS_MODULE + function + "(config, RUN)" : "config",
                        "tls-handler",
                        hasTls ? ", " + TLS_MODULE + ".handler()" : "",
                        "start-slots",
                        hasSlots ? "\n    import slots\n    slots.start()" : "",
                        "scheme",
                        mode.apiScheme());
    }

    /** A member may connect to another by IP address, which is not in the certificate. */
    private static String verification(boolean verifies) {
        return verifies
                ? " PGSSLMODE=verify-ca PGSSLROOTCERT=" + PostgreSqlConfig.CLIENTS_CA + " PGCHANNELBINDING=require"
                : "";
    }

    private static String peers(boolean verifies) {
        return Template.load("postgresql/peers.py")
                .fill(
                        Timeouts.PLACEHOLDER,
                        Timeouts.PRINT_OPTIONS,
                        "members",
                        MembersFile.FILE,
                        "verification",
                        verification(verifies));
    }

    private static String primary(boolean verifies) {
        return Template.load("postgresql/primary.sh")
                .fill(Timeouts.PLACEHOLDER, Timeouts.PRINT_OPTIONS, "verification", verification(verifies));
    }
}
