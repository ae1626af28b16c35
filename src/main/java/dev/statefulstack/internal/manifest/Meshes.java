package dev.statefulstack.internal.manifest;

import java.util.List;

/** The pod annotations by which service meshes and other injectors add a sidecar. */
public final class Meshes {
    private static final List<String> SWITCHES = List.of(
            "sidecar.istio.io/inject",
            "linkerd.io/inject",
            "kuma.io/sidecar-injection",
            "consul.hashicorp.com/connect-inject",
            "vault.hashicorp.com/agent-inject");

    private Meshes() {}

    public static boolean isOptOut(String key, String value) {
        return SWITCHES.contains(key) && (value.equalsIgnoreCase("false") || value.equals("disabled"));
    }

    static boolean isOptIn(String key, String value) {
        return SWITCHES.contains(key) && !isOptOut(key, value);
    }
}
