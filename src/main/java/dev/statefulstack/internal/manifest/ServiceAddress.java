package dev.statefulstack.internal.manifest;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The part of a host name that names a Service: {@code kafka.production.svc}. */
public record ServiceAddress(String name, String namespace) {
    private static final Pattern PATTERN = Pattern.compile("(?<![\\w-])-*+([\\w-]++)\\.([\\w-]++)\\.svc\\b");

    public static ServiceAddress of(Document service) {
        return new ServiceAddress(service.name(), service.namespace());
    }

    /** Returns the addresses in these strings, in their order. */
    public static Set<ServiceAddress> in(List<String> texts) {
        return texts.stream()
                .filter(text -> text.contains(".svc"))
                .flatMap(text -> PATTERN.matcher(text).results())
                .map(found -> new ServiceAddress(found.group(1), found.group(2)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    @Override
    public String toString() {
        return name + "." + namespace + ".svc";
    }
}
