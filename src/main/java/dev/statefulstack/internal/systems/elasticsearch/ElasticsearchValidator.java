package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.ImageVersions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;

/** Checks the options of an Elasticsearch stack. */
public final class ElasticsearchValidator extends ChecksBase {
    private static final Rule IMAGE_UNKNOWN = Rule.fatal(
            "es-image-unknown",
            "variables, directories and user depend on the image, and settings on the version",
            "elastic/dockerfiles elasticsearch/Dockerfile and bin/docker-entrypoint.sh");
    private static final Rule OPENSEARCH = Rule.error(
            "es-image-opensearch",
            "OpenSearch has other settings, variables and directories than those that this stack generates",
            "statefulstack");
    private static final Rule VERSION_OLD = Rule.fatal(
            "es-version-too-old",
            "before version 8, security, settings and the image's user were different",
            "elastic/elasticsearch AutoConfigureNode.java; elastic/cloud-on-k8s issue 5410;"
                    + " testcontainers/testcontainers-python issue 228");
    private static final Rule VERSION_UNTESTED = Rule.warning(
            "es-version-untested",
            "settings and bootstrap checks change between versions",
            "elastic/elasticsearch and elastic/dockerfiles, read up to " + ElasticsearchDistribution.RELEASES.newest());
    private static final Rule READINESS_WEAK = Rule.warning(
            "es-readiness-without-master",
            "readiness.port exists since 8.2; older versions can only be probed by HTTP, which also opens without a master"
                    + " after 30 s",
            "elastic/elasticsearch readiness/ReadinessService.java, node/Node.java");

    private static final ImageVersions VERSIONS = new ImageVersions(
            "Elasticsearch",
            new ImageVersions.Rules(IMAGE_UNKNOWN, VERSION_OLD, VERSION_UNTESTED),
            ElasticsearchDistribution.RELEASES);

    public ElasticsearchValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        image();
        Security security = settings.security();
        ElasticsearchSecurityMode mode = ElasticsearchSecurityMode.of(security);
        Setting<?> backup = settings.backupOrRestoreSetting();
        if (backup != null && mode.isEnabled() && !mode.managesUsers() && security.givenAdminPassword() == null) {
            add(
                    BACKUP_ILLEGAL,
                    backup,
                    "the Jobs cannot authenticate, because the password of elastic is unknown",
                    "call .adminPassword(secret, key)");
        }
        new AccessValidator(settings, report).run();
        new MemberValidator(settings, report).run();
        new ElasticsearchConfigValidator(settings, report).run();
        new MemoryValidator(settings, report).run();
    }

    private void image() {
        ElasticsearchDistribution image = ElasticsearchModeler.image(settings);
        Version version = image == null ? null : image.version();
        String text = settings.imageText();
        ImageReference reference = settings.imageReference();
        if (reference != null && SearchProduct.OPENSEARCH.hasImageName(reference)) {
            add(
                    // With a declared version, manifests can be generated, so .allow applies.
                    version == null ? IMAGE_UNKNOWN : OPENSEARCH,
                    settings.imageSetting(),
                    "'" + text + "' is OpenSearch, which this stack does not support",
                    "describe OpenSearch as a custom system with StatefulStack.of, or use "
                            + ElasticsearchDistribution.RELEASES.defaultImage());
            if (version == null) {
                return;
            }
        }
        VERSIONS.check(
                settings,
                report,
                version,
                ElasticsearchDistribution.FIRST,
                image == null ? unrecognised(text) : "no Elasticsearch version can be read from " + image,
                "call .image(\"" + text + "\", ElasticsearchImage.official(\""
                        + ElasticsearchDistribution.RELEASES.newest()
                        + "\")) with the version that it contains,"
                        + " if it is compatible with the official image; otherwise use "
                        + ElasticsearchDistribution.RELEASES.defaultImage());
        if (version != null
                && version.isAtLeast(ElasticsearchDistribution.FIRST)
                && !version.isAtLeast(ElasticsearchDistribution.READINESS_PORT)) {
            add(
                    READINESS_WEAK,
                    settings.imageSetting(),
                    "Elasticsearch " + version + " is older than " + ElasticsearchDistribution.READINESS_PORT,
                    "use " + ElasticsearchDistribution.RELEASES.defaultImage());
        }
    }

    private static String unrecognised(String text) {
        ImageReference image = ImageReference.parse(text);
        if (image != null && ElasticsearchDistribution.hasImageName(image) && image.isBitnami()) {
            return "'" + text + "' is Bitnami's image, which uses different variables and directories";
        }
        return "'" + text + "' is not recognised: its path does not end in /elasticsearch, or it has no tag";
    }
}
