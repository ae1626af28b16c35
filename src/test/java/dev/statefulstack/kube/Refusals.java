package dev.statefulstack.kube;

import java.util.ArrayList;
import java.util.List;

/** What an API server has against manifests that it should take as they are. */
final class Refusals {
    /** Kinds of others that stacks write; no API server knows them by itself. */
    private static final List<String> CUSTOM = List.of(
            "Certificate", "ServiceMonitor", "PrometheusRule", "Issuer", "ExternalSecret", "Password", "TLSRoute");

    private Refusals() {}

    /** A line for each object that is refused, brings a warning, or may not run where "restricted" is enforced. */
    static List<String> of(ApiServer server, String yaml) {
        List<String> refusals = new ArrayList<>();
        List<ApiServer.Answer> answers = server.create(yaml);
        if (answers.isEmpty()) {
            refusals.add("there is no object");
        }
        for (ApiServer.Answer answer : answers) {
            String kind = answer.object().substring(0, answer.object().indexOf(' '));
            boolean isTaken = answer.effect() == ApiServer.Effect.CREATED
                    || (answer.effect() == ApiServer.Effect.UNKNOWN && CUSTOM.contains(kind));
            if (!isTaken || !answer.warnings().isEmpty() || !answer.restricted().isEmpty()) {
                refusals.add(server + ": " + answer);
            }
        }
        return refusals;
    }
}
