package dev.statefulstack.internal.systems.zookeeper;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import org.jspecify.annotations.Nullable;

/** Validates the options for TLS and authentication. */
public final class ZooKeeperValidator extends ChecksBase {
    private static final Rule VERSION = Rule.error(
            "zookeeper-tls-version-too-old",
            "older versions do not reload the certificate of the client port",
            "tested on ZooKeeper 3.9.7: client.certReload");
    private static final Rule GRANT = Rule.fatal(
            "zookeeper-grant-reserved",
            "this znode holds the ensemble's configuration and quotas, or the Job's list of ACLs",
            "statefulstack");
    private static final Rule ADMIN_SERVER = Rule.warning(
            "zookeeper-admin-server-open",
            "the AdminServer shows connections, watches and the configuration to anyone, over plain HTTP",
            "31z4/zookeeper-docker 3.9.4/Dockerfile: ZOO_ADMINSERVER_ENABLED");

    public static final String ADMIN_SERVER_ENABLED = "ZOO_ADMINSERVER_ENABLED";

    public ZooKeeperValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        reportNoEffect(
                settings.adminPasswordSetting(),
                "ZooKeeper's administrator has a certificate",
                "remove the call; .secure() keeps that certificate in the Secret " + settings.name() + "-admin");
        Setting<Env.SecretKey> tls = settings.tlsSetting();
        if (tls != null && tls.value() != null) {
            String secret = tls.value().secret();
            if (secret.equals(settings.security().membersSecret()) || secret.equals(settings.name() + "-admin")) {
                refuseInSecureStack(tls, "names a Secret that has another certificate");
            }
        }
        version(tls == null ? settings.secureSetting() : tls);
        for (Setting<Login> login : settings.loginSettings()) {
            for (Grant grant : login.get().grants()) {
                if (ZooKeeperState.RESERVED.contains(grant.name())) {
                    add(GRANT, login, ZooKeeperState.znode(grant.name()) + " is reserved", "remove " + grant);
                }
            }
        }
        adminServer();
    }

    private void version(@Nullable Setting<?> needsTls) {
        Version version = settings.imageVersion();
        if (needsTls != null && version != null && !version.isAtLeast(Version.of(3, 9, 0))) {
            add(VERSION, needsTls, "the image has ZooKeeper " + version, "use ZooKeeper 3.9 or later");
        }
    }

    private void adminServer() {
        boolean isDisabledByDefault =
                ZooKeeperSecurityMode.of(settings.security()).disablesAdminServer();
        boolean isDisabled = "false".equals(new ZooKeeperConfig(settings).value(ZooKeeperConfig.ADMIN_SERVER));
        for (Setting<Env> variable : settings.envSettings()) {
            if (variable.get().name().equals(ADMIN_SERVER_ENABLED)) {
                isDisabled = variable.get().source() instanceof Env.Text value
                        && value.text().equals("false");
                refuseInSecureStack(isDisabled ? null : variable, "opens a port without TLS and authentication");
            }
        }
        if (!isDisabled && !isDisabledByDefault && !settings.hasNetworkPolicies()) {
            add(
                    ADMIN_SERVER,
                    null,
                    "the image serves its AdminServer on port 8080, and no NetworkPolicy closes that port",
                    "call .env(\"" + ADMIN_SERVER_ENABLED + "\", \"false\"), which restarts the servers, or .secure()");
        }
    }
}
