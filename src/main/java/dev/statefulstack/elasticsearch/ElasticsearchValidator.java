package dev.statefulstack.elasticsearch;

import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.ImageReference;
import dev.statefulstack.plan.Version;
import dev.statefulstack.stack.ChecksBase;
import dev.statefulstack.stack.ImageVersions;
import dev.statefulstack.stack.Setting;
import dev.statefulstack.stack.Settings;

/** Checks the options of an Elasticsearch stack. */
final class ElasticsearchValidator extends ChecksBase {
    private static final Rule IMAGE_UNKNOWN = Rule.fatal(
            "es-image-unknown",
            "variables, directories and user depend on the image, and settings on the version",
            "elastic/dockerfiles elasticsearch/Dockerfile and bin/docker-entrypoint.sh");
    private static final Rule VERSION_OLD = Rule.fatal(
            "es-version-too-old",
            "before version 8, security, settings and the image's user were different",
            "elastic/elasticsearch AutoConfigureNode.java; elastic/cloud-on-k8s issue 5410;"
                    + " testcontainers/testcontainers-python issue 228");
    private static final Rule VERSION_UNTESTED = Rule.warning(
            "es-version-untested",
            "settings and bootstrap checks change between versions",
            "elastic/elasticsearch and elastic/dockerfiles, read up to " + ElasticsearchImage.RELEASES.newest());
    private static final Rule READINESS_WEAK = Rule.warning(
            "es-readiness-without-master",
            "readiness.port exists since 8.2; older versions can only be probed by HTTP, which also opens without a master"
                    + " after 30 s",
            "elastic/elasticsearch readiness/ReadinessService.java, node/Node.java");
    private static final Rule PASSWORD_MISSING = Rule.info(
            "es-password-missing",
            "the cluster forms, but no client can authenticate until you run elasticsearch-reset-password in a pod",
            "elastic/dockerfiles elasticsearch/bin/docker-entrypoint.sh");
    private static final Rule EXPORTER_LOCKED_OUT = Rule.fatal(
            "es-monitoring-without-password",
            "the cluster serves metrics only to authenticated users",
            "prometheus-community/elasticsearch_exporter README.md");
    private static final Rule PASSWORD_WITHOUT_TLS = Rule.error(
            "es-password-without-tls",
            "with security disabled, clients are not authenticated",
            "Elastic documentation: xpack.security.enabled");

    private static final ImageVersions VERSIONS = new ImageVersions(
            "Elasticsearch",
            new ImageVersions.Rules(IMAGE_UNKNOWN, VERSION_OLD, VERSION_UNTESTED),
            ElasticsearchImage.RELEASES);

    ElasticsearchValidator(Settings settings, Report report) {
        super(settings, report);
    }

    void run() {
        image();
        security();
        new MemberValidator(settings, report).run();
        new ConfigValidator(settings, report).run();
        new MemoryValidator(settings, report).run();
    }

    private void image() {
        ElasticsearchImage image = ElasticsearchPlanner.image(settings);
        Version version = image == null ? null : image.version();
        String text = settings.imageText();
        VERSIONS.check(
                settings,
                report,
                version,
                ElasticsearchImage.FIRST,
                image == null ? unrecognised(text) : "no Elasticsearch version can be read from " + image,
                "call .image(\"" + text + "\", ElasticsearchImage.official(\"" + ElasticsearchImage.RELEASES.newest()
                        + "\")) with the version that it contains,"
                        + " if it is compatible with the official image; otherwise use "
                        + ElasticsearchImage.RELEASES.defaultImage());
        if (version != null
                && version.isAtLeast(ElasticsearchImage.FIRST)
                && !version.isAtLeast(ElasticsearchImage.READINESS_PORT)) {
            add(
                    READINESS_WEAK,
                    settings.imageSetting(),
                    "Elasticsearch " + version + " is older than " + ElasticsearchImage.READINESS_PORT,
                    "use " + ElasticsearchImage.RELEASES.defaultImage());
        }
    }

    private static String unrecognised(String text) {
        ImageReference image = ImageReference.parse(text);
        if (image != null && ElasticsearchImage.hasImageName(image) && image.isBitnami()) {
            return "'" + text + "' is Bitnami's image, which uses different variables and directories";
        }
        return "'" + text + "' is not recognised: its path does not end in /elasticsearch, or it has no tag";
    }

    private void security() {
        Setting<ElasticsearchOptions.Security> setting = settings.options().setting(ElasticsearchOptions.SECURITY);
        Setting<Env.SecretKey> password = settings.options().setting(ElasticsearchOptions.PASSWORD);
        if (setting != null && setting.value() instanceof ElasticsearchOptions.Insecure) {
            reportNoEffect(
                    settings.options().explicit(ElasticsearchOptions.MONITORING_PASSWORD),
                    "with .insecure(), the exporter does not authenticate",
                    "call .tls(secret), or remove the call");
        }
        if (setting == null) {
            add(
                    ElasticsearchRules.SECURITY_UNDECIDED,
                    null,
                    "neither .tls(secret) nor .insecure() was called",
                    "call .tls(\"" + settings.name() + "-tls\") with a Secret that holds tls.crt, tls.key and"
                            + " ca.crt, or"
                            + " .insecure() if only trusted pods can reach the cluster");
        } else if (setting.value() instanceof ElasticsearchOptions.Tls tls) {
            objectName(setting, tls.secret());
            if (password == null
                    && settings.monitoring() != null
                    && settings.options().setting(ElasticsearchOptions.MONITORING_PASSWORD) == null) {
                add(
                        EXPORTER_LOCKED_OUT,
                        settings.monitoring(),
                        "the exporter has no password",
                        "call .password(secret, key) for a new cluster, or .monitoringPassword(secret, key)");
            }
            if (password == null) {
                add(
                        PASSWORD_MISSING,
                        setting,
                        "the user elastic has no password",
                        "call .password(\"" + settings.name() + "-elastic\", \"password\") with a Secret and its key");
            }
        } else if (setting.value() instanceof ElasticsearchOptions.Insecure && password != null) {
            add(
                    PASSWORD_WITHOUT_TLS,
                    password,
                    "the stack is insecure, so the password protects nothing",
                    "call .tls(secret), or remove the password");
        }
    }
}
