package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.model.manifest.Claims;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.plan.Quantities;
import dev.statefulstack.tree.MapNode;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** What objects count for in a ResourceQuota, by the quota's keys. */
record QuotaUsage(Map<String, BigDecimal> amounts) {
    static final QuotaUsage NONE = new QuotaUsage(Collections.emptyMap());

    static BigDecimal amount(String quantity) {
        return Objects.requireNonNullElse(Quantities.parse(quantity), BigDecimal.ZERO);
    }

    /** Returns the one spelling of a key that has several. */
    static String key(String key) {
        return switch (key) {
            case "cpu", "memory", "ephemeral-storage" -> "requests." + key;
            case "count/pods", "count/persistentvolumeclaims" -> key.substring("count/".length());
            default -> key;
        };
    }

    static QuotaUsage one(String key) {
        return new QuotaUsage(Collections.singletonMap(key, BigDecimal.ONE));
    }

    static QuotaUsage ofClaim(Document claim) {
        return ofClaim(Claims.storageClass(claim.root()), amount(Claims.size(claim.root())));
    }

    static QuotaUsage ofClaim(String storageClass, BigDecimal bytes) {
        Map<String, BigDecimal> amounts = new TreeMap<>();
        for (String prefix : List.of("", storageClass + ".storageclass.storage.k8s.io/")) {
            amounts.put(prefix + "requests.storage", bytes);
            amounts.put(prefix + "persistentvolumeclaims", BigDecimal.ONE);
        }
        return new QuotaUsage(amounts);
    }

    /** Returns the usage of a pod or a template. Sidecars run beside everything after them, and other init containers run in turn. */
    static QuotaUsage ofPod(MapNode pod, List<MapNode> defaults) {
        QuotaUsage running = one("pods");
        QuotaUsage peak = NONE;
        for (MapNode container : Nodes.maps(pod, "spec", "initContainers")) {
            QuotaUsage with = running.plus(ofContainer(container, defaults));
            peak = peak.merged(with, BigDecimal::max);
            running = Nodes.text(container, "restartPolicy").equals("Always") ? with : running;
        }
        for (MapNode container : Nodes.maps(pod, "spec", "containers")) {
            running = running.plus(ofContainer(container, defaults));
        }
        return peak.merged(running, BigDecimal::max);
    }

    /** Returns the usage of a container. The defaults are the LimitRanges' items, and a limit is also the default of its request. */
    static QuotaUsage ofContainer(MapNode container, List<MapNode> defaults) {
        Map<String, BigDecimal> amounts = new TreeMap<>();
        for (MapNode range : defaults) {
            put(amounts, "limits.", range, "default");
            put(amounts, "requests.", range, "defaultRequest");
        }
        put(amounts, "limits.", container, "resources", "limits");
        put(amounts, "requests.", container, "resources", "limits");
        put(amounts, "requests.", container, "resources", "requests");
        return new QuotaUsage(amounts);
    }

    private static void put(Map<String, BigDecimal> amounts, String prefix, MapNode from, String... path) {
        Nodes.strings(from, path).forEach((name, quantity) -> amounts.put(prefix + name, amount(quantity)));
    }

    BigDecimal get(String key) {
        return amounts.getOrDefault(key(key), BigDecimal.ZERO);
    }

    QuotaUsage plus(QuotaUsage other) {
        return merged(other, BigDecimal::add);
    }

    QuotaUsage minus(QuotaUsage other) {
        return plus(other.times(-1));
    }

    QuotaUsage times(int factor) {
        Map<String, BigDecimal> product = new TreeMap<>(amounts);
        product.replaceAll((key, amount) -> amount.multiply(BigDecimal.valueOf(factor)));
        return new QuotaUsage(product);
    }

    private QuotaUsage merged(QuotaUsage other, BinaryOperator<BigDecimal> how) {
        Map<String, BigDecimal> all = new TreeMap<>(amounts);
        other.amounts.forEach((key, amount) -> all.merge(key, amount, how));
        return new QuotaUsage(all);
    }

    /** Prints an amount as a quantity, with the largest binary suffix that keeps it exact. */
    static String text(BigDecimal amount) {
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
