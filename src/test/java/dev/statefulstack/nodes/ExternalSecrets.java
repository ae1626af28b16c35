package dev.statefulstack.nodes;

import dev.statefulstack.kube.Field;
import dev.statefulstack.kube.Manifests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Stands in for the External Secrets Operator, whose Go module does not resolve in any version that has {@code secretKeys}. It shows that
 * the generators have all keys that the servers need, and nothing about the operator.
 */
final class ExternalSecrets {
    private ExternalSecrets() {}

    /** Returns the commands that install the operator's CRDs, and create the Secrets of these manifests' ExternalSecrets. */
    static String commands(String yaml) {
        List<String> commands = new ArrayList<>();
        RealNodes.outside("bash", "src/kube/crds.sh")
                .lines()
                .filter(crd -> crd.contains("external-secrets.io_"))
                .forEach(crd -> commands.add("kubectl apply --server-side -f " + crd
                        + "\nkubectl wait --for=condition=Established -f " + crd));
        Manifests manifests = Manifests.read(yaml);
        for (Field secret : manifests.all("ExternalSecret")) {
            String generator = secret.get("spec", "dataFrom")
                    .items()
                    .getFirst()
                    .get("sourceRef", "generatorRef", "name")
                    .text();
            Map<String, String> values = new TreeMap<>(
                    secret.get("spec", "target", "template", "data").textEntries());
            manifests.all("Password").stream()
                    .filter(each -> each.get("metadata", "name").text().equals(generator))
                    .flatMap(each -> each.get("spec", "secretKeys").texts().stream())
                    .forEach(key -> values.put(key, "$(openssl rand -hex 16)"));
            StringBuilder command = new StringBuilder(
                    "kubectl -n " + secret.get("metadata", "namespace").text() + " create secret generic "
                            + secret.get("spec", "target", "name").text());
            values.forEach((key, value) -> command.append(" --from-literal=" + key + "=" + value));
            commands.add(command.toString());
        }
        return String.join("\n", commands);
    }
}
