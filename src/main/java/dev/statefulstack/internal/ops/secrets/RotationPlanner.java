package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretUse;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.ops.secrets.RotationPlan.Subject;
import dev.statefulstack.internal.ops.secrets.RotationStep.Kind;
import dev.statefulstack.internal.ops.secrets.RotationStep.Reader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the credential that a name means, and derives its steps from what its servers declare. */
final class RotationPlanner {
    private static final String SPARE = SecurePaths.SPARE;
    private static final List<String> TRUST = List.of(SecretNeed.CA);
    static final List<String> KEY_PAIR = List.of(SecretNeed.CERTIFICATE, SecretNeed.PRIVATE_KEY, SecretNeed.COMBINED);

    /** What a name can mean. The key is empty for a certificate or a CA. */
    private record Candidate(SecretNeed need, String secret, String key) {
        boolean isNamed(String name) {
            String suffix = name.contains(":") ? ":" + key : "";
            return name.equals(secret + suffix) || name.equals(Secret.id(need.namespace(), secret) + suffix);
        }

        @Override
        public String toString() {
            return Secret.id(need.namespace(), secret) + (key.isEmpty() ? "" : ":" + key);
        }
    }

    private final List<SecretNeed> needs;
    private final List<SecretUse> uses;

    RotationPlanner(List<SecretNeed> needs, List<SecretUse> uses) {
        this.needs = needs;
        this.uses = uses;
    }

    RotationPlan plan(String name) {
        Collection<Candidate> all = candidates();
        List<Candidate> named = all.stream().filter(each -> each.isNamed(name)).toList();
        if (named.size() != 1) {
            StringBuilder text = new StringBuilder("--rotate: '" + name + "' names "
                    + (named.isEmpty() ? "no generated credential of these manifests" : "several credentials"));
            List<Candidate> offered = (named.isEmpty() ? all : named)
                    .stream()
                            .filter(each -> each.key().isEmpty() || refusal(readersOf(each.need(), each.key())) == null)
                            .toList();
            text.append(
                    offered.isEmpty()
                            ? "\n  fix: name the manifests that have its servers"
                            : "\n  fix: name one of these:");
            offered.forEach(each -> text.append("\n    ").append(each));
            throw new UnusableInputException(text.toString());
        }
        Candidate found = named.getFirst();
        SecretNeed.ServerCertificate certificate = found.need().certificate();
        if (!found.key().isEmpty() || certificate == null) {
            return password(found.need(), found.key());
        }
        boolean isIdentity = usesOf(List.of(found.need())).stream().anyMatch(SecretUse::isIdentity);
        return isIdentity || found.secret().equals(certificate.ca())
                ? authority(found.need().namespace(), certificate.ca())
                : certificate(found.need());
    }

    private Collection<Candidate> candidates() {
        Map<String, Candidate> all = new TreeMap<>();
        Consumer<Candidate> add = candidate -> all.put(candidate.toString(), candidate);
        for (SecretNeed need : needs) {
            need.keys().forEach((name, key) -> {
                if (key.format() == Credential.Format.PASSWORD) {
                    add.accept(new Candidate(need, need.name(), name));
                }
            });
            if (need.certificate() != null) {
                add.accept(new Candidate(need, need.name(), ""));
                add.accept(new Candidate(need, need.certificate().ca(), ""));
            }
        }
        return all.values();
    }

    private List<SecretUse> readersOf(SecretNeed need, String key) {
        return usesOf(List.of(need)).stream()
                .filter(use -> use.key().equals(key))
                .toList();
    }

    private RotationPlan password(SecretNeed need, String key) {
        List<SecretUse> readers = readersOf(need, key);
        String refusal = refusal(readers);
        if (refusal != null) {
            throw new UnusableInputException(
                    "--rotate: " + need + ":" + key + " cannot be rotated by this command\n  why: " + refusal);
        }
        SecretNeed.Key user = need.keys().get(SecurePaths.USERNAME);
        boolean acceptsBoth = readers.stream().allMatch(SecretUse::acceptsSpare);
        boolean isLogin = acceptsBoth && user != null && user.format() == Credential.Format.TEXT;
        boolean isStored = readers.stream().anyMatch(SecretUse::isStored);
        List<String> keys = isLogin ? List.of(key, SecurePaths.USERNAME) : List.of(key);
        List<SecretNeed> secrets = withCopies(List.of(need));

        List<String> additions =
                new ArrayList<>(List.of("in " + need + ", add the key " + SPARE + key + " with a new password"));
        if (isLogin) {
            String login = Objects.requireNonNull(user).text().replaceFirst("\\..*", "");
            additions.add("add the key " + SPARE + SecurePaths.USERNAME + " with the next user name: " + login
                    + ".2 after " + login + ", " + login + ".3 after " + login + ".2");
        }
        RotationStep add = new RotationStep(
                Kind.ADD,
                acceptsBoth
                        ? "Make the servers accept a new " + (isLogin ? "user" : "password") + " beside the old one."
                        : isStored ? "Store a new password in the servers." : "Generate a new password.",
                additions,
                secrets,
                keys,
                acceptsBoth
                        ? EnumSet.of(Reader.SERVERS)
                        : isStored ? EnumSet.of(Reader.SERVERS_BY_COMMAND) : EnumSet.noneOf(Reader.class));

        List<String> swaps = new ArrayList<>();
        keys.forEach(each -> swaps.add("in " + need + ", exchange the values of " + each + " and " + SPARE + each));
        swaps.addAll(copying(secrets, need.namespace(), keys));
        boolean serversUseIt = !acceptsBoth || readers.stream().anyMatch(SecretUse::isShared);
        RotationStep change = new RotationStep(
                Kind.SWITCH,
                acceptsBoth
                        ? "Switch everybody to it."
                        : "Switch everybody to it. Until they restart, clients that use it cannot connect.",
                swaps,
                secrets,
                keys,
                serversUseIt ? EnumSet.of(Reader.SERVERS, Reader.CLIENTS) : EnumSet.of(Reader.CLIENTS));

        RotationStep revoke = new RotationStep(
                Kind.REVOKE,
                acceptsBoth ? "Revoke the old one." : "Delete the old one.",
                List.of("in " + need + ", remove " + SPARE + String.join(" and " + SPARE, keys)),
                secrets,
                keys,
                acceptsBoth ? EnumSet.of(Reader.SERVERS) : EnumSet.noneOf(Reader.class));
        return new RotationPlan(
                isLogin ? Subject.LOGIN : Subject.PASSWORD,
                need.namespace(),
                need.name(),
                key,
                List.of(need),
                readers,
                List.of(add, change, revoke),
                possibleCopies(secrets));
    }

    /** Returns why a password cannot be rotated, with the fix; null if it can. */
    private static @Nullable String refusal(List<SecretUse> readers) {
        if (readers.stream().anyMatch(SecretUse::isOfBackups)) {
            return "the existing backups are encrypted with it"
                    + "\n  fix: back up to another prefix with another Secret, and keep this one as long as its backups";
        }
        if (readers.isEmpty() || readers.stream().anyMatch(use -> use.isStored() && use.setter() == null)) {
            return "no command is known that stores it in these servers"
                    + "\n  fix: refer to another key in the manifests, and follow statefulstack plan";
        }
        return null;
    }

    RotationPlan certificate(SecretNeed need) {
        List<SecretNeed> one = List.of(need);
        RotationStep step = new RotationStep(
                Kind.SWITCH,
                "Replace the certificate and its key. Clients trust the same CA as before.",
                List.of(
                        need.provider().equals("Certificate")
                                ? "let cert-manager renew the Certificate of " + need + ", with cmctl renew"
                                : issuing(need, "the same CA")),
                withCopies(one).stream()
                        .filter(each -> KEY_PAIR.stream().anyMatch(each.keys()::containsKey))
                        .toList(),
                KEY_PAIR,
                EnumSet.of(Reader.SERVERS, Reader.CLIENTS));
        return new RotationPlan(
                Subject.CERTIFICATE, need.namespace(), need.name(), "", one, usesOf(one), List.of(step), List.of());
    }

    private RotationPlan authority(String namespace, String ca) {
        List<SecretNeed> signed = needs.stream()
                .filter(need -> need.namespace().equals(namespace)
                        && need.certificate() != null
                        && need.certificate().ca().equals(ca))
                .toList();
        List<SecretNeed> secrets = withCopies(signed);
        String names = signed.stream().map(String::valueOf).collect(Collectors.joining(", "));
        Set<Reader> all = EnumSet.of(Reader.SERVERS, Reader.CLIENTS);
        List<String> add =
                new ArrayList<>(List.of("create a new CA, and append its certificate to ca.crt in " + names));
        add.addAll(copying(secrets, namespace, TRUST));
        List<String> issue = new ArrayList<>();
        signed.forEach(need -> issue.add(issuing(need, "the new CA")));
        issue.addAll(copying(secrets, namespace, KEY_PAIR));
        List<String> remove = new ArrayList<>(List.of("remove the old CA's certificate from ca.crt in " + names));
        remove.addAll(copying(secrets, namespace, TRUST));
        return new RotationPlan(
                Subject.CA,
                namespace,
                ca,
                "",
                signed,
                usesOf(signed),
                List.of(
                        new RotationStep(
                                Kind.ADD,
                                "Make everybody trust a new CA beside the old one.",
                                add,
                                secrets,
                                TRUST,
                                all),
                        new RotationStep(
                                Kind.SWITCH, "Replace the certificates and their keys.", issue, secrets, KEY_PAIR, all),
                        new RotationStep(Kind.REVOKE, "Revoke the old CA.", remove, secrets, TRUST, all)),
                possibleCopies(secrets));
    }

    private static String issuing(SecretNeed need, String ca) {
        return "in " + need + ", replace "
                + KEY_PAIR.stream().filter(need.keys()::containsKey).collect(Collectors.joining(", "))
                + " with a certificate of " + ca + " that has the same subject and names";
    }

    private static List<String> copying(List<SecretNeed> secrets, String namespace, List<String> keys) {
        List<String> edits = new ArrayList<>();
        for (SecretNeed copy : secrets) {
            List<String> copied = keys.stream().filter(copy.keys()::containsKey).toList();
            if (!copy.namespace().equals(namespace) && !copied.isEmpty()) {
                String what = String.join(", ", copied) + " to " + copy;
                edits.add(
                        copy.provider().equals("ExternalSecret")
                                ? "wait until the External Secrets Operator has copied " + what
                                : "copy " + what);
            }
        }
        return edits;
    }

    private List<SecretNeed> withCopies(List<SecretNeed> originals) {
        List<SecretNeed> all = new ArrayList<>(originals);
        for (SecretNeed original : originals) {
            needs.stream().filter(copy -> copy.isCopyOf(original)).forEach(all::add);
        }
        return all;
    }

    private List<SecretNeed> possibleCopies(List<SecretNeed> secrets) {
        return needs.stream()
                .filter(other -> !secrets.contains(other)
                        && secrets.stream().anyMatch(own -> own.name().equals(other.name()))
                        && usesOf(List.of(other)).isEmpty())
                .toList();
    }

    private List<SecretUse> usesOf(List<SecretNeed> secrets) {
        return uses.stream()
                .filter(use -> secrets.stream()
                        .anyMatch(need -> need.name().equals(use.secret())
                                && need.namespace().equals(use.workload().namespace())))
                .toList();
    }
}
