package dev.statefulstack.internal.importer;

import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Identity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Replaces the names of the old headless Services with the names that stacks generate. */
final class ServiceNames {
    private static final Pattern NO_NAME = Pattern.compile("[^A-Za-z0-9-]+");
    private static final String BEGIN = "(?<![A-Za-z0-9_.-])";
    private static final String END = "(?![A-Za-z0-9_-])";
    private static final String VARIABLE = "\\$[({]?[A-Za-z_][A-Za-z0-9_]*[)}]?";

    /** A prefix of the Service's name that means the pod itself, or all pods. */
    private static final String SELF = "(?:[)}]|\\$[A-Za-z_][A-Za-z0-9_]*|\\*|_tcp|_udp)\\.";

    /** Indexed by namespace and Service name, because there may be thousands. */
    private final Map<String, List<Workload>> sets = new HashMap<>();

    private final IdentityHashMap<Object, String> kept = new IdentityHashMap<>();

    ServiceNames(List<Workload> all) {
        for (Workload set : all) {
            Groups.add(sets, set.namespace() + " " + set.serviceName(), set);
        }
    }

    /** Records that the StatefulSet's stack keeps the old Service name. */
    void keep(Workload set) {
        kept.put(set.document(), set.serviceName());
    }

    /** The Service's name after the migration. */
    String newName(Workload set) {
        return kept.getOrDefault(set.document(), Identity.headless(set.name()));
    }

    /** @param reader the StatefulSet whose pods read the text */
    String renamed(String text, Workload reader) {
        String renamed = text;
        Set<String> known = new HashSet<>();
        for (Workload set : namedIn(text, reader.namespace(), reader)) {
            boolean own = set.document() == reader.document();
            renamed = renamed(renamed, set, own, known.add(set.serviceName()));
        }
        return renamed;
    }

    /** The StatefulSets whose old pod DNS names appear in a text from another object. */
    List<Workload> outdatedIn(String text, String namespace) {
        return namedIn(text, namespace, null).stream()
                .filter(set -> !renamed(text, set, false, true).equals(text))
                .toList();
    }

    /**
     * Replaces the name of one StatefulSet's Service.
     *
     * @param own whether this StatefulSet's pods read the text
     * @param alone whether the bare name means this StatefulSet, and not another one that shares the Service
     */
    private String renamed(String text, Workload set, boolean own, boolean alone) {
        String old = Pattern.quote(set.serviceName()) + END;
        String renamed = replace(text, Pattern.quote(set.name()) + "-(?:[0-9]+|\\{[0-9.]+})\\.", old, newName(set));
        if (own) {
            renamed = replace(renamed, SELF, old, newName(set));
        }
        // A stack's client Service has the StatefulSet's name, so that name stays valid for clients.
        boolean isForClients = set.serviceName().equals(set.name());
        if (alone && (own || !isForClients)) {
            renamed = replace(renamed, BEGIN, old + domain(set.namespace()), newName(set));
            renamed = replace(renamed, BEGIN, old + "(?=:[0-9]{2,5}(?![0-9.]))", newName(set));
        }
        return alone && !isForClients && text.equals(set.serviceName()) && text.contains("-") ? newName(set) : renamed;
    }

    /** A lookahead that only a Service name satisfies: {@code .svc}, or a namespace. */
    static String domain(String namespace) {
        return namespace.isEmpty()
                ? "(?=(?:\\.[a-z0-9-]+|\\." + VARIABLE + ")?\\.svc" + END + ")"
                : "(?=\\." + VARIABLE + "\\.svc" + END + "|(?:\\." + Pattern.quote(namespace) + ")?\\.svc" + END
                        + "|\\." + Pattern.quote(namespace) + "(?![A-Za-z0-9_.-]))";
    }

    /** The StatefulSet whose removed Service the text may still refer to, or null. */
    @Nullable
    Workload stillReferenced(String renamed, String namespace) {
        for (Workload set : namedIn(renamed, namespace, null)) {
            boolean isRemoved =
                    !set.serviceName().equals(set.name()) && set.serviceName().contains("-");
            if (isRemoved
                    && Pattern.compile(BEGIN + Pattern.quote(set.serviceName()) + END)
                            .matcher(renamed)
                            .find()) {
                return set;
            }
        }
        return null;
    }

    /** The StatefulSets whose Service is renamed and appears in the text, the reader first. */
    private List<Workload> namedIn(String text, String namespace, @Nullable Workload reader) {
        List<Workload> named = new ArrayList<>();
        for (String word : new HashSet<>(List.of(NO_NAME.split(text)))) {
            for (Workload set :
                    word.isEmpty() ? List.<Workload>of() : sets.getOrDefault(namespace + " " + word, List.of())) {
                if (!newName(set).equals(word)) {
                    named.add(reader != null && reader.document() == set.document() ? 0 : named.size(), set);
                }
            }
        }
        return named;
    }

    private static String replace(String text, String before, String service, String now) {
        return text.replaceAll("(" + before + ")" + service, "$1" + Matcher.quoteReplacement(now));
    }
}
