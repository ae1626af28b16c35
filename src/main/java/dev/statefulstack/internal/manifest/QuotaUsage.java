package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Quantities;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** What objects count for in a ResourceQuota, by the quota's keys. */
public record QuotaUsage(Map<String, BigDecimal> amounts) {
    public static final QuotaUsage NONE = new QuotaUsage(Collections.emptyMap());

    /** A quota on one of these rejects every container that does not set it. */
    public static final List<String> MANDATORY =
            List.of("requests.cpu", "requests.memory", "limits.cpu", "limits.memory");

    /** Unlike {@code pods}, this key also counts finished pods. */
    static final String ALL_PODS = "count/pods";

    /** Whether the ResourceQuota counts only some pods. */
    public static boolean isScoped(Document quota) {
        return !Nodes.items(quota.root(), "spec", "scopes").isEmpty()
                || Nodes.find(quota.root(), "spec", "scopeSelector") != null;
    }

    /** Returns the items about containers of the LimitRanges among the documents. */
    public static List<MapNode> defaultsIn(List<Document> documents) {
        return documents.stream()
                .filter(each -> each.kind().equals("LimitRange"))
                .flatMap(range -> Nodes.maps(range.root(), "spec", "limits").stream())
                .filter(item -> Nodes.text(item, "type").equals("Container"))
                .toList();
    }

    /** Returns the containers that do not set a {@link #MANDATORY} key; none for other keys, and if the pod has resources of its own. */
    public static List<MapNode> lacking(String key, Workload workload, List<MapNode> defaults) {
        return !MANDATORY.contains(key) || workload.pod("resources") != null
                ? List.of()
                : workload.allContainersWithAgent().stream()
                        .filter(container ->
                                !ofContainer(container, defaults).amounts.containsKey(key))
                        .toList();
    }

    /** Returns how to give the workload's containers a missing request or limit. */
    public static String fixOfMissing(String key, Workload workload) {
        return (key.equals("limits.cpu") && workload.document().isGenerated()
                        ? "call .defaultCpuLimit(limit) on the stack or its environment"
                        : "set it in every container")
                + ", or add a LimitRange with a default for it";
    }

    /** Returns the usage of PVCs or their templates. */
    public static QuotaUsage ofClaims(List<MapNode> claims) {
        return claims.stream()
                .map(claim -> ofClaim(Claims.storageClass(claim), amount(Claims.size(claim))))
                .reduce(NONE, QuotaUsage::plus);
    }

    public static BigDecimal amount(String quantity) {
        return Objects.requireNonNullElse(Quantities.parse(quantity), BigDecimal.ZERO);
    }

    /** Returns the one spelling of a key that has several. */
    public static String key(String key) {
        return switch (key) {
            case "cpu", "memory", "ephemeral-storage" -> "requests." + key;
            case "count/secrets", "count/services", "count/configmaps", "count/persistentvolumeclaims" ->
                key.substring("count/".length());
            default -> key;
        };
    }

    public static QuotaUsage one(String key) {
        return new QuotaUsage(Collections.singletonMap(key, BigDecimal.ONE));
    }

    public static QuotaUsage ofClaim(Document claim) {
        return ofClaims(List.of(claim.root()));
    }

    public static QuotaUsage ofClaim(String storageClass, BigDecimal bytes) {
        Map<String, BigDecimal> amounts = new TreeMap<>();
        for (String prefix : List.of("", storageClass + ".storageclass.storage.k8s.io/")) {
            amounts.put(prefix + "requests.storage", bytes);
            amounts.put(prefix + "persistentvolumeclaims", BigDecimal.ONE);
        }
        return new QuotaUsage(amounts);
    }

    /** Returns the usage of a pod or a template. Sidecars run beside everything after them, and other init containers run in turn. */
    public static QuotaUsage ofPod(MapNode pod, List<MapNode> defaults) {
        QuotaUsage running = one("pods").plus(one(ALL_PODS));
        QuotaUsage peak = NONE;
        for (MapNode container : Nodes.maps(pod, "spec", "initContainers")) {
            QuotaUsage with = running.plus(ofContainer(container, defaults));
            peak = peak.max(with);
            running = Nodes.text(container, "restartPolicy").equals("Always") ? with : running;
        }
        for (MapNode container : Nodes.maps(pod, "spec", "containers")) {
            running = running.plus(ofContainer(container, defaults));
        }
        return peak.max(running);
    }

    /** Returns the usage of a container. The defaults are the LimitRanges' items, and a limit is also the default of its request. */
    public static QuotaUsage ofContainer(MapNode container, List<MapNode> defaults) {
        Map<String, BigDecimal> amounts = new TreeMap<>();
        for (MapNode range : defaults) {
            // The API server fills in what a LimitRange omits. Later fields take precedence.
            List.of("max", "default").forEach(field -> put(amounts, "limits.", range, field));
            List.of("min", "max", "default", "defaultRequest")
                    .forEach(field -> put(amounts, "requests.", range, field));
        }
        put(amounts, "limits.", container, "resources", "limits");
        put(amounts, "requests.", container, "resources", "limits");
        put(amounts, "requests.", container, "resources", "requests");
        return new QuotaUsage(amounts);
    }

    private static void put(Map<String, BigDecimal> amounts, String prefix, MapNode from, String... path) {
        Nodes.strings(from, path).forEach((name, quantity) -> amounts.put(prefix + name, amount(quantity)));
    }

    public BigDecimal get(String key) {
        return amounts.getOrDefault(key(key), BigDecimal.ZERO);
    }

    public QuotaUsage plus(QuotaUsage other) {
        return merged(other, BigDecimal::add);
    }

    public QuotaUsage minus(QuotaUsage other) {
        return plus(other.times(-1));
    }

    public QuotaUsage times(int factor) {
        Map<String, BigDecimal> product = new TreeMap<>(amounts);
        product.replaceAll((key, amount) -> amount.multiply(BigDecimal.valueOf(factor)));
        return new QuotaUsage(product);
    }

    public QuotaUsage max(QuotaUsage other) {
        return merged(other, BigDecimal::max);
    }

    private QuotaUsage merged(QuotaUsage other, BinaryOperator<BigDecimal> how) {
        Map<String, BigDecimal> all = new TreeMap<>(amounts);
        other.amounts.forEach((key, amount) -> all.merge(key, amount, how));
        return new QuotaUsage(all);
    }

    /** Prints an amount as a quantity, with the largest binary suffix that keeps it exact. */
    public static String text(BigDecimal amount) {
        String text = amount.stripTrailingZeros().toPlainString();
        BigDecimal unit = BigDecimal.valueOf(1024);
        for (String suffix : List.of("Mi", "Gi")) {
            unit = unit.multiply(BigDecimal.valueOf(1024));
            if (amount.signum() > 0 && amount.remainder(unit).signum() == 0) {
                text = amount.divide(unit).toBigInteger() + suffix;
            }
        }
        return text;
    }
}
