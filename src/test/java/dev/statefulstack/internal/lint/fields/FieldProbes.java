package dev.statefulstack.internal.lint.fields;

import static dev.statefulstack.kube.EveryField.at;
import static dev.statefulstack.kube.EveryField.json;
import static dev.statefulstack.kube.EveryField.map;
import static dev.statefulstack.kube.EveryField.plus;

import dev.statefulstack.kube.ApiServer;
import dev.statefulstack.kube.EveryField;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes the table of fields from answers of the API server's own code: each field of every-field.yaml gets many values,
 * good and bad.
 *
 * <p>Answers must depend on nothing but the value. So each field is asked about twice, with all its neighbours and with as
 * few as the API server takes, and at all places where its type stands; what is taken anywhere is right.
 */
final class FieldProbes {
    /** Words that are no value of any kind, in the shapes that formats tell apart. */
    private static final List<String> NONSENSE = List.of(
            "Nonsense", "nonsense", "NONSENSE", "/nonsense", "1", "10.0.0.1", "10.0.0.0/8", "nonsense.com/x", "5%");

    /** One or two texts for each difference between formats. Of {@code x-}, some are taken for the beginning of a name. */
    private static final List<String> TEXTS = List.of(
            "x",
            "X",
            "x1",
            "1x",
            "123",
            "x-y",
            "x--y",
            "x_y",
            "x.y",
            "x..y",
            ".x",
            "x.",
            "-x",
            "-1",
            "X_Y.z",
            "_x",
            "x.com/y",
            "X.com/y",
            "x/y/z",
            "x/",
            "/x",
            "/x/y",
            "/x/../y",
            "../x",
            "..x",
            "x/../y",
            "..",
            "x y",
            " ",
            "x%y",
            "50%",
            "5%%",
            "%",
            "x:y",
            "x=y",
            "é",
            "10.0.0.1",
            "10.0.0.256",
            "fd00::1",
            "10.96.0.78",
            "None",
            "*.x.com",
            "10.0.0.0/8",
            "10.0.0.0/33",
            "fd00::/8",
            "x".repeat(16),
            "x".repeat(63),
            "x".repeat(64),
            "x".repeat(254),
            "x.com/" + "y".repeat(64));

    private static final List<Long> NUMBERS = List.of(
            -1000L,
            -2L,
            -1L,
            0L,
            1L,
            2L,
            3L,
            10L,
            60L,
            100L,
            511L,
            512L,
            599L,
            600L,
            1000L,
            10_000L,
            65_535L,
            65_536L,
            86_400L,
            86_401L,
            100_000L,
            1_000_000L,
            2_147_483_647L);

    /** The API server does not name them when it wants one. */
    private static final List<String> OPERATORS = List.of("In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt");

    private static final Pattern ERROR = Pattern.compile(
            "(?:^|, )([a-zA-Z][^ ,:]*): (Invalid value|Unsupported value|Required value|Duplicate value|Forbidden|Too long"
                    + "|Too many|Too few|Not found|Too short)(?=[:,}\\]]|$)");

    /** Answers that name other fields depend on them. */
    private static final Pattern DEPENDENT =
            Pattern.compile("completions|Seconds|succeededIndexes|Replicas|`|valid ports|maxUnavailable|maxSurge");

    /** Told by rules of their own, or different for each kind. */
    private static final Set<String> LEFT_OUT = Set.of(
            "ObjectMeta.name",
            "ObjectMeta.namespace",
            "ContainerPort.containerPort",
            "ContainerPort.name",
            "EnvVar.name",
            "ObjectFieldSelector.fieldPath",
            "ResourceRequirements.limits",
            "ResourceRequirements.requests",
            "VolumeResourceRequirements.requests",
            "StatefulSetSpec.serviceName",
            "ServicePort.name",
            "ServicePort.port",
            "ServicePort.targetPort",
            "ServiceSpec.externalName",
            "TypedLocalObjectReference.apiGroup",
            "TypedObjectReference.apiGroup",
            // Nobody looks at the labels before the claims and Jobs are made, and at all in metrics.
            "JobTemplateSpec.metadata",
            "JobSpec.parallelism",
            "MetricIdentifier.selector",
            "PersistentVolumeClaim.metadata",
            "PersistentVolumeClaimTemplate.metadata");

    /** Of these, other rules look at the names that stand twice or are illegal. */
    private static final Set<String> LEFT_OUT_NAMES =
            Set.of("PodSpec.containers", "PodSpec.initContainers", "HTTPGetAction.port", "TCPSocketAction.port");

    /** Of the same field of the same type more would say nothing new. */
    private static final int MOST_PLACES = 3;

    /** One place in an object that the API server takes. */
    private record Place(Map<String, Object> root, List<Object> path) {
        @Nullable
        Object value() {
            return at(root, path);
        }

        /** The object with another value there; without any where it is null. */
        String with(@Nullable Object value) {
            return json(EveryField.with(root, path, value));
        }
    }

    /** One field of a type, with all that was seen of it. */
    private static final class Seen {
        String type = "";
        boolean required = true;
        boolean onlyWords = true;
        boolean emptyTaken;
        int places;
        boolean texts;
        boolean numbers;
        final Set<String> words = new TreeSet<>();
        final Set<String> taken = new LinkedHashSet<>();
        /** What stands in every-field.yaml. */
        final Set<String> right = new TreeSet<>();

        final Set<String> rightKeys = new TreeSet<>();
        final Set<String> takenKeys = new LinkedHashSet<>();
        final Set<Long> takenNumbers = new TreeSet<>();
        final Set<Long> asked = new TreeSet<>();

        @Nullable
        Set<String> unique;
    }

    private final Map<String, Map<String, Seen>> types = new TreeMap<>();
    private final Set<String> unexplained = new TreeSet<>();

    /** Texts that do what no format says, to make formats for. */
    Set<String> unexplained() {
        return unexplained;
    }

    String table() {
        for (Map<String, Object> object : EveryField.objects()) {
            Object typed = Serialization.unmarshal(json(object), KubernetesResource.class);
            String kind = object.get("apiVersion") + "/" + object.get("kind");
            check(kind, new Place(object, List.of()), typed.getClass());
        }
        return text();
    }

    /** Looks at all fields of the map at the place, which belongs to a type of the API. */
    private void check(String type, Place place, Class<?> fields) {
        Map<String, Object> map = map(place.value());
        Map<String, Seen> seen = types.computeIfAbsent(type, name -> new TreeMap<>());
        for (Map.Entry<String, Seen> known : seen.entrySet()) {
            known.getValue().required &= map.containsKey(known.getKey());
        }
        boolean first = seen.isEmpty();
        for (String name : map.keySet()) {
            Type declared = declared(fields, name);
            boolean leftOut = LEFT_OUT.contains(type + "." + name);
            if (declared == null
                    || (leftOut && declared != Integer.class) // That a number is missing is told here.
                    || (place.path().isEmpty() && name.matches("apiVersion|kind"))) {
                continue;
            }
            boolean missedBefore = !first && !seen.containsKey(name);
            Seen field = seen.computeIfAbsent(name, key -> new Seen());
            field.required &= !missedBefore;
            Place full = new Place(place.root(), plus(place.path(), name));
            Place small = small(full);
            if (field.required) {
                field.required = isRequired(full, name) && isRequired(small, name);
            }
            if (!leftOut) {
                content(full, small, declared, field);
            }
        }
    }

    /** Whether it is about the value at the path, or about the list or map that holds it. */
    private static boolean isAt(String error, List<Object> path) {
        Object last = path.getLast();
        return isAbout(error, last) || (path.size() > 1 && isAbout(error, path.get(path.size() - 2)));
    }

    /** Rules of their own look at selectors, of which an empty one is wrong as well, and at claims. */
    private static boolean isRequired(Place place, String name) {
        if (name.equals("selector") || name.equals("accessModes")) {
            return false;
        }
        for (String error : errors(place, Collections.singletonList(null)).getFirst()) {
            if (isAbout(error, name)) {
                return true;
            }
        }
        return false;
    }

    /** Whether it is about the field itself, and about nothing else. */
    private static boolean isAbout(String error, Object field) {
        String path = error.substring(0, error.indexOf(": "));
        return (field instanceof Integer ? path.endsWith("]") : path.endsWith("." + field) || path.equals(field))
                && !DEPENDENT.matcher(error.substring(path.length())).find();
    }

    private void content(Place full, Place small, Type declared, Seen field) {
        Object value = full.value();
        if (value instanceof List<?> list && declared instanceof ParameterizedType generic) {
            unique(small, field);
            for (int i = 0; i < list.size(); i++) {
                Place item = small(new Place(small.root(), plus(small.path(), i)));
                content(item, item, generic.getActualTypeArguments()[0], field);
            }
        } else if (value instanceof Map<?, ?> map && declared instanceof ParameterizedType generic) {
            keys(full, field);
            for (Object key : map.keySet()) {
                Place item = new Place(full.root(), plus(full.path(), key));
                content(item, small(item), generic.getActualTypeArguments()[1], field);
            }
        } else if (value instanceof Map && declared instanceof Class<?> type) {
            field.type = type.getSimpleName();
            check(field.type, small, type);
        } else if (value instanceof String || declared == IntOrString.class) {
            texts(full, small, field);
        }
        if (value instanceof Number || declared == IntOrString.class) {
            numbers(full, small, field);
        }
    }

    /** Names the first entry of a map otherwise. */
    private static void keys(Place place, Seen field) {
        Map<String, Object> map = map(place.value());
        field.rightKeys.addAll(map.keySet());
        Map.Entry<String, Object> first = map.entrySet().iterator().next();
        for (String text : TEXTS) {
            Map<String, Object> renamed = new LinkedHashMap<>(map);
            renamed.remove(first.getKey());
            renamed.put(text, first.getValue());
            if (!refuses(place.with(renamed))) {
                field.takenKeys.add(text);
            }
        }
    }

    private void texts(Place full, Place small, Seen field) {
        if (full.value() instanceof String text) {
            field.right.add(text);
        }
        if (++field.places > MOST_PLACES) {
            return;
        }
        field.texts = true;
        field.emptyTaken |= !refuses(full.with("")) || !refuses(small.with(""));
        if (field.onlyWords) {
            Set<String> words = new TreeSet<>(words(full));
            if (!words.isEmpty()) {
                words.addAll(words(small));
            }
            field.onlyWords = !words.isEmpty();
            field.words.addAll(words);
        }
        if (!field.onlyWords) {
            field.taken.addAll(taken(TEXTS, full));
            field.taken.addAll(taken(TEXTS, small));
        }
    }

    /** All words that are not refused as nonsense is; none where nonsense is taken, or refused for several reasons. */
    private static Set<String> words(Place place) {
        Set<String> common = null;
        for (Set<String> errors : errors(place, NONSENSE)) {
            common = common == null ? errors : common;
            common.retainAll(errors);
        }
        String message = String.join(" ", common);
        if (common.isEmpty() || message.contains("Not found")) {
            return Set.of();
        }
        Set<String> all = new TreeSet<>(OPERATORS);
        all.add(String.valueOf(place.value()));
        Set<String> supported = new TreeSet<>();
        for (String error : common) {
            int list = error.indexOf("supported values: ");
            if (list >= 0 && isAt(error, place.path())) {
                supported.addAll(
                        List.of(error.substring(list + 18).replace("\"", "").split(", ")));
            }
        }
        supported.remove("");
        if (!supported.isEmpty()) {
            return Collections.unmodifiableSet(supported);
        }
        Matcher words = Pattern.compile("[A-Za-z][A-Za-z0-9.-]*").matcher(message);
        Set<String> named = new TreeSet<>();
        while (words.find()) {
            named.add(words.group());
        }
        all.addAll(named);
        List<String> asked = new ArrayList<>(all);
        List<Set<String>> answers = errors(place, asked);
        Set<String> taken = new TreeSet<>();
        for (int i = 0; i < asked.size(); i++) {
            if (!answers.get(i).containsAll(common)) {
                taken.add(asked.get(i));
            }
        }
        return named.containsAll(taken) || taken.stream().allMatch(word -> Character.isUpperCase(word.charAt(0)))
                ? taken
                : Set.of();
    }

    private void numbers(Place full, Place small, Seen field) {
        if (++field.places > MOST_PLACES) {
            return;
        }
        field.numbers = true;
        Set<Long> asked = new TreeSet<>(NUMBERS);
        for (Set<String> errors : errors(small, NUMBERS)) {
            Matcher named = Pattern.compile("(?<![0-9.])[0-9]{1,10}(?![0-9.])")
                    .matcher(String.join(" ", errors).replaceAll("value: -?[0-9]+", ""));
            while (named.find()) {
                long bound = Long.parseLong(named.group());
                asked.addAll(List.of(bound - 1, bound, bound + 1));
            }
        }
        asked.removeIf(number -> number > Integer.MAX_VALUE);
        field.asked.addAll(asked);
        Object name = full.path().getLast();
        for (Place place : List.of(full, small)) {
            List<Long> numbers = new ArrayList<>(asked);
            List<Set<String>> answers = errors(place, numbers);
            for (int i = 0; i < numbers.size(); i++) {
                if (answers.get(i).stream().noneMatch(error -> isAbout(error, name))) {
                    field.takenNumbers.add(numbers.get(i));
                }
            }
        }
    }

    /** Fields of which no two items of the list may have the same value. */
    private static void unique(Place list, Seen field) {
        List<Object> items = new ArrayList<>((List<?>) list.value());
        Object copied = items.getFirst();
        items.add(copied);
        Set<String> unique = new TreeSet<>();
        String last = "[" + (items.size() - 1) + "]";
        for (String error : errors(list, List.of(items)).getFirst()) {
            int end = error.indexOf(last);
            if (error.matches(".*(Duplicate value|must be unique).*") && end >= 0) {
                String rest = error.substring(end + last.length(), error.indexOf(": "));
                unique.add(rest.startsWith(".") ? rest.substring(1) : copied instanceof Map ? "" : "item");
            } else if (error.contains("Duplicate value") && !(copied instanceof Map)) {
                unique.add("item");
            }
        }
        unique.remove(""); // Several fields together.
        if (field.unique == null) {
            field.unique = unique;
        }
        field.unique.retainAll(unique);
    }

    private static <T> Set<T> taken(Collection<T> values, Place place) {
        List<T> asked = new ArrayList<>(values);
        List<ApiServer.Answer> answers = ask(asked.stream().map(place::with).toList());
        Set<T> taken = new LinkedHashSet<>();
        for (int i = 0; i < asked.size(); i++) {
            if (!answers.get(i).isRejected()) {
                taken.add(asked.get(i));
            }
        }
        return taken;
    }

    private static boolean refuses(String object) {
        return ask(List.of(object)).getFirst().isRejected();
    }

    private static List<ApiServer.Answer> ask(List<String> objects) {
        if (objects.stream().noneMatch(EveryField::breaksTheServer)) {
            List<ApiServer.Answer> answers = ApiServer.NEWEST.create(String.join("\n---\n", objects));
            if (answers.size() == objects.size()) {
                return answers;
            }
        }
        // One that cannot be read would hide the rest.
        List<ApiServer.Answer> answers = new ArrayList<>();
        for (String object : objects) {
            answers.add(
                    EveryField.breaksTheServer(object)
                            ? new ApiServer.Answer("", ApiServer.Effect.REJECTED, "", List.of(), "")
                            : ApiServer.NEWEST.create(object).getFirst());
        }
        return answers;
    }

    /** What is wrong with the value, with the value itself taken out. */
    private static List<Set<String>> errors(Place place, List<?> values) {
        List<ApiServer.Answer> answers = ask(values.stream().map(place::with).toList());
        List<Set<String>> errors = new ArrayList<>();
        for (int i = 0; i < answers.size(); i++) {
            errors.add(errors(answers.get(i).why(), values.get(i)));
        }
        return errors;
    }

    private static Set<String> errors(String why, Object value) {
        Set<String> errors = new LinkedHashSet<>();
        int start = why.indexOf(" is invalid: ");
        if (start < 0) {
            return errors;
        }
        String text = why.substring(start + " is invalid: ".length()).replaceFirst("^\\[", "");
        Matcher matcher = ERROR.matcher(text);
        List<Integer> starts = new ArrayList<>();
        while (matcher.find()) {
            starts.add(matcher.start(1));
        }
        starts.add(text.length());
        for (int i = 0; i + 1 < starts.size(); i++) {
            String error = text.substring(starts.get(i), starts.get(i + 1)).replaceFirst("(, |\\]$)$", "");
            error = error.replaceFirst("value: \\{.*\\}", "value");
            errors.add(value instanceof String ? error.replace("\"" + value + "\"", "\"\"") : error);
        }
        return errors;
    }

    /** The same place with as few neighbours as the API server takes; those of the maps around it are gone already. */
    private static Place small(Place place) {
        List<Object> parent = place.path().subList(0, place.path().size() - 1);
        Object last = place.path().get(parent.size());
        Object around = at(place.root(), parent);
        if (around instanceof List<?> list) {
            List<Object> only = new ArrayList<>(List.of(list.get((Integer) last)));
            Map<String, Object> root = EveryField.with(place.root(), parent, only);
            return list.size() == 1 || refuses(json(root)) ? place : new Place(root, plus(parent, 0));
        }
        List<String> neighbours = new ArrayList<>(map(around).keySet());
        neighbours.removeIf(
                name -> name.equals(last) || (parent.isEmpty() && name.matches("apiVersion|kind|metadata")));
        return new Place(without(place.root(), parent, neighbours), place.path());
    }

    /** Leaves out as many of the fields as the API server lets go, in halves. */
    private static Map<String, Object> without(Map<String, Object> root, List<Object> parent, List<String> fields) {
        if (fields.isEmpty()) {
            return root;
        }
        Map<String, Object> less = root;
        for (String field : fields) {
            less = EveryField.with(less, plus(parent, field), null);
        }
        if (!refuses(json(less))) {
            return less;
        }
        int half = fields.size() / 2;
        return half == 0
                ? root
                : without(without(root, parent, fields.subList(0, half)), parent, fields.subList(half, fields.size()));
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        types.forEach((type, fields) -> {
            StringBuilder lines = new StringBuilder();
            fields.forEach((name, field) -> {
                String known = known(type + "." + name, field);
                if (!known.isEmpty()) {
                    lines.append("  ").append(name).append(known).append('\n');
                }
            });
            if (!lines.isEmpty()) {
                text.append(type).append('\n').append(lines);
            }
        });
        return text.toString();
    }

    private String known(String name, Seen field) {
        StringBuilder known = new StringBuilder();
        if (field.required) {
            known.append(" required");
        }
        if (!field.type.isEmpty()) {
            known.append(" type:").append(field.type);
        }
        boolean names = !LEFT_OUT_NAMES.contains(name);
        if (names && field.unique != null && !field.unique.isEmpty()) {
            known.append(" unique:").append(String.join("|", field.unique));
        }
        if (!field.takenKeys.isEmpty()) {
            String format = format(field.takenKeys, field.rightKeys);
            known.append(format.isEmpty() ? "" : " keys:" + format);
        }
        if (field.numbers) {
            long least = field.takenNumbers.stream().min(Long::compare).orElse(0L);
            long most = field.takenNumbers.stream().max(Long::compare).orElse(0L);
            boolean whole = field.asked.stream().allMatch(n -> n < least || n > most || field.takenNumbers.contains(n));
            boolean exact = (least == -1000 || field.asked.contains(least - 1))
                    && (most >= 2_147_483_647L || field.asked.contains(most + 1));
            if (!whole || !exact || field.takenNumbers.size() < 3) {
                unexplained.add(name + " takes " + field.takenNumbers + " of " + field.asked);
            } else if (least > -1000 || most < 2_147_483_647L) {
                known.append(' ')
                        .append(least > -1000 ? least : "")
                        .append("..")
                        .append(most < 2_147_483_647L ? most : "");
            }
        }
        if (!names) {
            return known.toString();
        }
        if (field.texts && field.onlyWords) {
            known.append(" one-of:")
                    .append(String.join("|", field.words))
                    .append(field.emptyTaken || field.required ? "" : " not-empty");
        } else if (field.texts && field.taken.size() < TEXTS.size()) {
            String format = format(field.taken, field.right);
            if (format.isEmpty()) {
                Set<String> refused = new LinkedHashSet<>(TEXTS);
                refused.removeAll(field.taken);
                unexplained.add(name + " takes " + brief(field.taken) + "\n      not " + brief(refused));
            } else {
                known.append(' ').append(format).append(field.emptyTaken || field.required ? "" : " not-empty");
            }
        }
        return known.toString();
    }

    /**
     * The one that takes all that the API server takes, and next to nothing else; empty where there is none. A few more may
     * be refused for the cluster's sake, such as addresses outside its range.
     */
    private static String format(Set<String> taken, Set<String> right) {
        Format best = null;
        long least = 4;
        for (Format format : Format.values()) {
            long more = TEXTS.stream()
                    .filter(text -> format.accepts(text) && !taken.contains(text))
                    .count();
            boolean sound = !(taken.isEmpty() && right.isEmpty())
                    && taken.stream().allMatch(format::accepts)
                    && right.stream().allMatch(format::accepts);
            if (sound && more < least) {
                best = format;
                least = more;
            }
        }
        return best == null ? "" : best.id();
    }

    private static String brief(Collection<String> texts) {
        return texts.stream()
                .map(text -> text.length() < 16 ? text : text.charAt(0) + "*" + text.length())
                .collect(Collectors.joining("  "));
    }

    private static @Nullable Type declared(Class<?> type, String name) {
        for (Class<?> level = type; level != null; level = level.getSuperclass()) {
            for (java.lang.reflect.Field field : level.getDeclaredFields()) {
                if (field.getName().equals(name) || field.getName().equals("_" + name)) { // default is a word of Java.
                    return field.getGenericType();
                }
            }
        }
        return null;
    }
}
