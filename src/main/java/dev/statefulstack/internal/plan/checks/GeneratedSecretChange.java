package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PasswordGenerators;
import dev.statefulstack.internal.manifest.PodReferences;
import dev.statefulstack.internal.manifest.Secrets;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.ValueSource;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Changes of the objects by which the External Secrets Operator and cert-manager generate Secrets. */
public final class GeneratedSecretChange {
    static final Rule KEY_NOT_ADDED = Rule.error(
            "secret-key-not-generated",
            "the Secret is immutable, so it never gets the key, and pods that need the key do not start",
            "external-secrets/external-secrets docs/api/externalsecret.md");

    static final Rule NEW_CA = Rule.warning(
            "secret-certificate-replaced",
            "cert-manager overwrites the Secret with a certificate of a new CA, which clients and running members do not trust",
            "statefulstack");

    static final Rule BECOMES_IMMUTABLE = Rule.warning(
            "secret-becomes-immutable",
            "the External Secrets Operator keeps the values of an existing Secret but makes it immutable, so secrets --rotate no longer works",
            "external-secrets/external-secrets pkg/controllers/externalsecret/externalsecret_controller.go");

    private GeneratedSecretChange() {}

    public static void check(Versions versions, Verdicts verdicts) {
        PasswordGenerators before = new PasswordGenerators(versions.before().all());
        PasswordGenerators after = new PasswordGenerators(versions.after().all());
        Set<String> newCas = new HashSet<>();
        List<Pair> immutable = new ArrayList<>();
        for (Pair pair : versions.pairs()) {
            Document old = pair.before();
            Document now = pair.after();
            if (old != null && now != null && PasswordGenerators.isImmutable(old)) {
                newKeys(pair, before.keys(old), after.keys(now), verdicts);
            } else if (now != null && PasswordGenerators.generates(now) && PasswordGenerators.isImmutable(now)) {
                immutable.add(pair);
            } else if (old == null
                    && pair.kind().equals("Issuer")
                    && Nodes.find(pair.document().root(), "spec", "ca") != null) {
                newCas.add(pair.namespace() + "/" + pair.name());
            }
        }
        if (!immutable.isEmpty()) {
            endedRotations(immutable, secretsIn(Workload.in(versions.before().all())), verdicts);
        }
        if (!newCas.isEmpty()) {
            replacedCertificates(versions, newCas, verdicts);
        }
    }

    private static void newKeys(Pair pair, Set<String> old, Set<String> now, Verdicts verdicts) {
        now.removeAll(old);
        if (!old.isEmpty() && !now.isEmpty()) {
            verdicts.add(
                    Effect.AT_RISK,
                    KEY_NOT_ADDED,
                    pair.spot("spec", "target"),
                    "the Secret " + Secrets.providedBy(pair.document()) + " exists without " + String.join(", ", now),
                    "put new keys into a Secret of their own. Or recreate the Secret by hand, with its old values and"
                            + " the new keys, and then allow this rule");
        }
    }

    private static void endedRotations(List<Pair> immutable, Set<String> inUse, Verdicts verdicts) {
        for (Pair pair : immutable) {
            String secret = Secrets.providedBy(pair.document());
            if (inUse.contains(pair.namespace() + "/" + secret)) {
                verdicts.add(
                        Effect.IN_PLACE,
                        BECOMES_IMMUTABLE,
                        pair.spot("spec", "target"),
                        "the Secret " + secret + " becomes immutable",
                        "to keep secrets --rotate, leave out .externalSecrets()");
            }
        }
    }

    private static Set<String> secretsIn(List<Workload> workloads) {
        Set<String> inUse = new HashSet<>();
        for (Workload set : workloads) {
            PodReferences.in(set.template(), ValueSource.SECRET)
                    .keySet()
                    .forEach(secret -> inUse.add(set.namespace() + "/" + secret));
        }
        return inUse;
    }

    private static void replacedCertificates(Versions versions, Set<String> newCas, Verdicts verdicts) {
        Set<String> inUse = secretsIn(Workload.statefulSetsIn(versions.before().all()));
        for (Pair pair : versions.pairs()) {
            Document document = pair.document();
            String secret = Secrets.providedBy(document);
            if (pair.before() == null
                    && Secrets.isCertificate(document)
                    && newCas.contains(
                            pair.namespace() + "/" + Nodes.text(document.root(), "spec", "issuerRef", "name"))
                    && inUse.contains(pair.namespace() + "/" + secret)) {
                verdicts.add(
                        Effect.AT_RISK,
                        NEW_CA,
                        pair.spot("spec", "issuerRef"),
                        "running pods use the Secret " + secret,
                        "issue it from the CA that clients trust, with .certificateFrom(...). Or plan downtime: restart"
                                + " all members together, and give clients the new ca.crt");
            }
        }
    }
}
