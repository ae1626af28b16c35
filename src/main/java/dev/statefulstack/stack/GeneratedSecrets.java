package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.CustomObject;
import dev.statefulstack.internal.generate.SecretCopies;
import dev.statefulstack.internal.generate.options.CallSite;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.manifest.Description;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.credential.BackupCredentials;
import dev.statefulstack.internal.manifest.credential.Credential.Format;
import dev.statefulstack.internal.manifest.credential.CredentialSource;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.yaml.Json;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The objects by which the External Secrets Operator and cert-manager generate what {@code statefulstack secrets} would. They
 * belong to the environment, because several stacks may share one Secret.
 *
 * <p>Sources: external-secrets/external-secrets docs/api/externalsecret.md and docs/api/generator/password.md.
 */
final class GeneratedSecrets {
    private static final Rule NOT_GENERATED = Rule.warning(
            "secret-not-generated",
            "a generated Secret is immutable, so nobody could add the other keys",
            "external-secrets/external-secrets docs/api/externalsecret.md");

    private static final String GENERATORS = "generators.external-secrets.io/v1alpha1";
    private static final String CERT_MANAGER = "cert-manager.io/v1";

    private final CallSite line;
    private final List<CustomObject> objects = new ArrayList<>();
    private final Set<String> cas = new HashSet<>();

    /** By namespace and stack; without the stacks that lack the option, or take over a Helm release, whose Secrets exist. */
    private final Map<String, Labels> labels = new HashMap<>();

    /** The same of all servers, since clients need copies of existing Secrets too. */
    private final Map<String, Labels> labelsOfAll = new HashMap<>();

    private GeneratedSecrets(CallSite line) {
        this.line = line;
    }

    /** @param own the user's objects, which may provide some of the Secrets */
    static List<CustomObject> of(List<AnyStack> stacks, List<CustomObject> own, CallSite line) {
        GeneratedSecrets secrets = new GeneratedSecrets(line);
        List<Document> documents = new ArrayList<>();
        Map<String, CredentialSource> systems = new TreeMap<>();
        Map<String, CredentialSource> allSystems = new TreeMap<>();
        SecretCopies copies = new SecretCopies();
        for (AnyStack any : stacks) {
            if (any instanceof StackBase<?> stack) {
                Pipeline pipeline = Pipeline.of(stack);
                documents.addAll(pipeline.documents());
                StackModel model = pipeline.computedModel();
                CredentialSource system = stack.credentials();
                copies.addStack(stack.namespace(), stack.options());
                if (model == null || system == null) {
                    continue;
                }
                allSystems.putIfAbsent(model.labels().system(), system);
                pipeline.documents().forEach(each -> secrets.labelsOfAll.put(each.stackId(), model.labels()));
                if (model.labels().release() == null
                        && stack.options().setting(CommonOptions.EXTERNAL_SECRETS) != null) {
                    systems.putIfAbsent(model.labels().system(), system);
                    secrets.labels.put(stack.namespace() + "/" + stack.name(), model.labels());
                }
            }
        }
        for (CustomObject object : own) {
            MapNode root = object.root();
            if (root != null) {
                // One without a namespace gets that of the stacks, or is an error.
                String namespace = Nodes.text(root, "metadata", "namespace");
                boolean inherits = namespace.isEmpty() && !stacks.isEmpty();
                documents.add(
                        new Document(root, "", inherits ? stacks.getFirst().namespace() : namespace));
            }
        }
        List<SecretNeed> needs = SecretNeeds.in(documents, List.copyOf(systems.values()));
        needs.forEach(secrets::add);
        copies.copy(
                allSystems.size() == systems.size()
                        ? needs
                        : SecretNeeds.in(documents, List.copyOf(allSystems.values())),
                line);
        secrets.addCopies(copies);
        return secrets.objects;
    }

    private void addCopies(SecretCopies copies) {
        for (SecretCopies.Part part : copies.parts()) {
            Labels owner = Objects.requireNonNull(labelsOfAll.get(part.server()));
            addObject(part.apiVersion(), part.kind(), metadata(part.namespace(), part.name(), owner), part.fields());
        }
        copies.findings().forEach(finding -> objects.add(new CustomObject(null, List.of(finding), line)));
    }

    private void add(SecretNeed need) {
        Labels owner = need.keys().values().stream()
                .flatMap(key -> key.servers().stream())
                .findFirst()
                .map(server ->
                        labels.get(need.namespace() + "/" + server.document().stack()))
                .orElse(null);
        // A passphrase that exists only in the cluster would be lost with it.
        boolean hasPassphrase =
                need.keys().values().stream().anyMatch(key -> key.holds().equals(BackupCredentials.PASSPHRASE));
        if (owner == null || !need.provider().isEmpty() || hasPassphrase) {
            return;
        }
        SecretNeed.ServerCertificate certificate = need.certificate();
        Format format = certificate == null ? Format.PASSWORD : Format.CERTIFICATE;
        List<String> others = new ArrayList<>();
        need.keys().forEach((name, key) -> {
            if (key.format() != format && key.format() != Format.TEXT) {
                others.add(name);
            }
        });
        if (others.isEmpty() && certificate != null) {
            certificate(need, certificate, owner);
        } else if (others.isEmpty()) {
            passwords(need, owner);
        } else if (others.size() < need.keys().size()) {
            Finding finding = new Finding(
                    NOT_GENERATED,
                    ".externalSecrets()",
                    "the Secret " + need + " is not generated, because it also needs " + String.join(", ", others),
                    "give those keys a Secret of their own, or add an ExternalSecret for all keys with .with(...)",
                    line.toString());
            objects.add(new CustomObject(null, List.of(finding), line));
        }
    }

    private void passwords(SecretNeed need, Labels owner) {
        List<String> keys = new ArrayList<>();
        Map<String, String> texts = new TreeMap<>();
        need.keys().forEach((name, key) -> {
            if (key.format() == Format.TEXT) {
                texts.put(name, key.text());
            } else {
                keys.add(name);
            }
        });
        add(
                GENERATORS,
                "Password",
                metadata(need, need.name(), owner),
                Json.object("length", 32, "symbols", 0, "noUpper", false, "allowRepeat", true, "secretKeys", keys));
        Object generator = Json.object("apiVersion", GENERATORS, "kind", "Password", "name", need.name());
        // Only immutable keeps a recreated ExternalSecret from overwriting the passwords; Orphan keeps them when it is
        // deleted. Without a template, the Secret would inherit the labels by which tools prune.
        Object target = Json.object(
                "name",
                need.name(),
                "creationPolicy",
                "Orphan",
                "immutable",
                true,
                "template",
                texts.isEmpty()
                        ? Json.object("type", "Opaque")
                        : Json.object("type", "Opaque", "mergePolicy", "Merge", "data", texts));
        add(
                "external-secrets.io/v1",
                "ExternalSecret",
                metadata(need, need.name(), owner),
                Json.object(
                        "refreshPolicy",
                        "CreatedOnce",
                        "target",
                        target,
                        "dataFrom",
                        List.of(Json.object("sourceRef", Json.object("generatorRef", generator)))));
    }

    private void certificate(SecretNeed need, SecretNeed.ServerCertificate wanted, Labels owner) {
        String ca = wanted.ca();
        if (cas.add(need.namespace() + "/" + ca)) {
            String selfSigned = ca + "-self-signed";
            add(
                    CERT_MANAGER,
                    "Issuer",
                    metadata(need, selfSigned, owner),
                    Json.object("selfSigned", Collections.emptyMap()));
            Map<String, @Nullable Object> spec = certificateSpec(ca, selfSigned, ca, "87600h", "17520h");
            spec.put("isCA", true);
            // With the same key, what the CA has signed stays valid when it is renewed.
            spec.put("privateKey", privateKey(3072, "Never"));
            add(CERT_MANAGER, "Certificate", metadata(need, ca, owner), spec);
            add(CERT_MANAGER, "Issuer", metadata(need, ca, owner), Json.object("ca", Json.object("secretName", ca)));
        }
        // Renewed 60 days ahead, so the alert at 30 days stays silent.
        Map<String, @Nullable Object> spec =
                certificateSpec(need.name(), ca, wanted.commonName(), wanted.days() * 24 + "h", "1440h");
        spec.put("privateKey", privateKey(2048, "Always"));
        spec.put("usages", List.of("digital signature", "key encipherment", "server auth", "client auth"));
        spec.put(
                "dnsNames",
                wanted.names().stream().filter(name -> !isAddress(name)).toList());
        spec.put(
                "ipAddresses",
                wanted.names().stream().filter(GeneratedSecrets::isAddress).toList());
        if (need.keys().containsKey(SecretNeed.COMBINED)) {
            spec.put("additionalOutputFormats", List.of(Json.object("type", "CombinedPEM")));
        }
        add(CERT_MANAGER, "Certificate", metadata(need, need.name(), owner), spec);
    }

    private static boolean isAddress(String name) {
        return name.matches("[0-9.]+|.*:.*");
    }

    private static Object privateKey(int bits, String rotation) {
        return Json.object("algorithm", "RSA", "size", bits, "encoding", "PKCS8", "rotationPolicy", rotation);
    }

    private static Map<String, @Nullable Object> certificateSpec(
            String secret, String issuer, String commonName, String duration, String renewBefore) {
        return Json.object(
                "secretName",
                secret,
                "issuerRef",
                Json.object("kind", "Issuer", "name", issuer),
                "commonName",
                commonName,
                "duration",
                duration,
                "renewBefore",
                renewBefore);
    }

    private static ObjectMeta metadata(SecretNeed need, String name, Labels owner) {
        return metadata(need.namespace(), name, owner);
    }

    private static ObjectMeta metadata(String namespace, String name, Labels owner) {
        Map<String, String> all = new TreeMap<>(owner.extra());
        all.put(Labels.INSTANCE, owner.stack());
        all.put(Labels.MANAGED_BY, Labels.MANAGER);
        ObjectMeta metadata = new ObjectMeta();
        metadata.setName(name);
        metadata.setNamespace(namespace);
        metadata.setLabels(all);
        metadata.setAnnotations(new LinkedHashMap<>(owner.annotations()));
        // Several systems may share the object, so it names none.
        metadata.getAnnotations()
                .put(
                        Labels.DESCRIPTION,
                        Description.of(owner.stack(), "", namespace).text());
        return metadata;
    }

    private void add(String apiVersion, String kind, ObjectMeta metadata, Object spec) {
        addObject(apiVersion, kind, metadata, Json.object("spec", spec));
    }

    private void addObject(String apiVersion, String kind, ObjectMeta metadata, Map<String, @Nullable Object> fields) {
        GenericKubernetesResource resource = new GenericKubernetesResource();
        resource.setApiVersion(apiVersion);
        resource.setKind(kind);
        resource.setMetadata(metadata);
        fields.forEach(resource::setAdditionalProperty);
        objects.add(CustomObject.of(resource, line));
    }
}
