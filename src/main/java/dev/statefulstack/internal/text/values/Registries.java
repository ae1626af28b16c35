package dev.statefulstack.internal.text.values;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Registry mirrors, for Kubernetes nodes that cannot or must not pull from the upstream registries.
 *
 * @param all the mirror of all public registries; empty for none
 * @param single the mirrors of individual registries, by host
 */
public record Registries(String all, Map<String, String> single) {
    /** No mirrors. */
    public static final Registries NONE = new Registries("", Collections.emptyMap());

    private static final String DOCKER_HUB = "docker.io";

    /** The other host names under which Docker Hub serves images. */
    private static final List<String> DOCKER_HUB_ALIASES =
            List.of("index.docker.io", "registry-1.docker.io", "registry.hub.docker.com");

    /** Public and vendor registries. Any other host is assumed to be private, and is not mirrored by default. */
    private static final List<String> PUBLIC = List.of(
            DOCKER_HUB,
            "quay.io",
            "ghcr.io",
            "gcr.io",
            "registry.k8s.io",
            "public.ecr.aws",
            "mcr.microsoft.com",
            "registry.gitlab.com",
            "docker.elastic.co",
            "docker.redpanda.com");

    public Registries {
        single = Collections.unmodifiableMap(new TreeMap<>(single));
    }

    /** Whether there are no mirrors. */
    public boolean isEmpty() {
        return all.isEmpty() && single.isEmpty();
    }

    /** Returns the image's name in its mirror, or the unchanged name if it has no mirror. */
    public String mirrored(String image) {
        if (isEmpty()) {
            return image;
        }
        String full = normalize(image);
        String mirror = mirror(full);
        return mirror.isEmpty() ? image : mirror + full.substring(full.indexOf('/'));
    }

    /** Returns the mirror that an already rewritten image is pulled from; empty for none. */
    public String of(String placed) {
        String found = placed.startsWith(all + "/") ? all : "";
        for (String mirror : single.values()) {
            // One mirror can be a path inside another, so the longest match wins.
            if (placed.startsWith(mirror + "/") && mirror.length() > found.length()) {
                found = mirror;
            }
        }
        return found;
    }

    /** Returns the image's mirror; empty for none. */
    private String mirror(String full) {
        return single.getOrDefault(keyOf(full), PUBLIC.contains(host(full).toLowerCase(Locale.ROOT)) ? all : "");
    }

    /** Returns the key of the image's registry in {@link #single}, or the image's host if it has no entry. */
    public String keyOf(String image) {
        String host = host(image);
        if (host.equals(DOCKER_HUB) && !single.containsKey(host)) {
            for (String alias : DOCKER_HUB_ALIASES) {
                if (single.containsKey(alias)) {
                    return alias;
                }
            }
        }
        return host;
    }

    private static String host(String image) {
        String full = normalize(image);
        return full.substring(0, full.indexOf('/'));
    }

    /** Returns whether the part of a name before its first slash is a registry, and not an account of Docker Hub. */
    public static boolean isHost(String first) {
        return first.contains(".")
                || first.contains(":")
                || first.equals("localhost")
                || !first.equals(first.toLowerCase(Locale.ROOT));
    }

    /**
     * Normalizes an image name as container runtimes do: {@code docker.io/library/cassandra:5.0.9} for {@code cassandra:5.0.9}. Source:
     * distribution/reference normalize.go, splitDockerDomain.
     */
    public static String normalize(String image) {
        int slash = image.indexOf('/');
        String first = slash < 0 ? "" : image.substring(0, slash);
        boolean isHost = isHost(first);
        String host = isHost ? first : DOCKER_HUB;
        String path = isHost ? image.substring(slash + 1) : image;
        if (host.equals("index.docker.io")) {
            host = DOCKER_HUB;
        }
        return host + "/" + (host.equals(DOCKER_HUB) && path.indexOf('/') < 0 ? "library/" : "") + path;
    }
}
