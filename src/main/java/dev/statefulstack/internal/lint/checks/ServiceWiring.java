package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks that a StatefulSet's pods get DNS names from its governing Service. */
final class ServiceWiring implements ManifestCheck {
    private static final Rule MISSING = Rule.error(
            "sts-service-missing",
            "the pods start anyway, but their DNS names never resolve",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go initIdentity");
    private static final Rule EMPTY = Rule.warning(
            "sts-service-name-empty",
            "pods get no DNS names, and the field cannot be changed later",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go initIdentity");
    private static final Rule FIELD = Rule.error(
            "service-name-field-illegal",
            "before Kubernetes 1.33 the API server accepts the value, and the kubelet rejects the pods",
            "kubernetes/kubernetes pkg/kubelet/kubelet_pods.go GeneratePodHostNameAndDomain");
    private static final Rule NOT_HEADLESS = Rule.warning(
            "sts-service-not-headless",
            "a Service that is not headless has one cluster IP, and whether pod DNS names resolve depends"
                    + " on the DNS server",
            "Kubernetes DNS specification");
    private static final Rule MISSPELT = Rule.error(
            "cluster-ip-misspelt",
            "only the exact value None makes a Service headless; with null it silently gets a cluster IP",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go validateServiceClusterIPsRelatedFields");
    private static final Rule ALIAS = Rule.error(
            "sts-service-external-name",
            "an ExternalName Service has no endpoints, so pod DNS names do not resolve",
            "coredns plugin/kubernetes/kubernetes.go findServices");
    private static final Rule NO_SELECTOR = Rule.error(
            "headless-no-selector",
            "without a selector, the addresses of the pods are not published",
            "Kubernetes API: ServiceSpec.selector");
    private static final Rule SELECTOR = Rule.error(
            "sts-service-selector-mismatch",
            "the Service does not select the StatefulSet's pods, so their DNS names do not resolve",
            "kubernetes/kubernetes staging/src/k8s.io/endpointslice/utils.go");

    /** Source: kubernetes/kubernetes api/openapi-spec, StatefulSetSpec: required up to 1.32. */
    private static final KubernetesVersion OPTIONAL = new KubernetesVersion(33);

    @Override
    public void check(Inventory all) {
        for (Workload set : all.sets()) {
            String name = set.serviceName();
            if (name.isEmpty()) {
                KubernetesVersion version = all.version();
                boolean isRequired = version != null
                        && !version.isAtLeast(OPTIONAL)
                        && Nodes.find(set.document().root(), "spec", "serviceName") == null;
                set.report(
                        EMPTY.as(isRequired ? Severity.ERROR : severity(set, all)),
                        "spec.serviceName",
                        isRequired
                                ? "the StatefulSet has no serviceName, and the schema of Kubernetes " + version
                                        + " requires the field: Helm and Argo CD reject the StatefulSet"
                                : "the StatefulSet has no serviceName",
                        "add a headless Service, and its name as serviceName");
            } else if (!Names.isLabel(name)) {
                set.report(
                        FIELD,
                        "spec.serviceName",
                        "'" + name + "' is not a valid DNS label",
                        "use only the Service's name, without namespace or domain");
            } else {
                check(set, all);
            }
        }
        for (ServiceDocument service : all.services()) {
            String address = service.text("clusterIP");
            if (address.equalsIgnoreCase("None") && !address.equals("None")) {
                service.report(
                        MISSPELT,
                        "spec.clusterIP",
                        "clusterIP is '" + address + "', which the API server rejects",
                        "write clusterIP: None");
            }
        }
    }

    private static void check(Workload set, Inventory all) {
        ServiceDocument service = all.governing(set);
        if (service == null) {
            missing(set, all);
            return;
        }
        Document document = service.document();
        if (service.isExternalName()) {
            document.report(ALIAS, "spec.type", service.name() + " is an ExternalName", "set clusterIP: None instead");
            return;
        }
        if (!service.isHeadless()) {
            notHeadless(set, service, all);
        }
        Map<String, String> selector = service.selector();
        if (selector.isEmpty()) {
            document.report(
                    NO_SELECTOR.as(severity(set, all)),
                    "spec.selector",
                    service.name() + " has no selector",
                    "use the labels of the StatefulSet's selector");
        } else if (!Workload.selects(selector, set.podLabels())) {
            // A Service that works for another StatefulSet has no typo, and this one may not need DNS names.
            boolean isBorrowed = all.servedBy(service).stream()
                    .anyMatch(other -> !other.serviceName().isEmpty());
            document.report(
                    isBorrowed ? SELECTOR.as(severity(set, all)) : SELECTOR,
                    "spec.selector",
                    "the Service selects " + selector + ", and the pods of " + set.name() + " have " + set.podLabels(),
                    "use the labels of the StatefulSet's selector");
        }
    }

    /** A stack generates its own Service, but in third-party YAML the Service may be defined elsewhere. */
    private static void missing(Workload set, Inventory all) {
        List<String> own = new ArrayList<>();
        for (ServiceDocument service : all.services()) {
            if (service.document().namespace().equals(set.namespace())
                    && Workload.selects(service.selector(), set.podLabels())) {
                own.add(service.name());
            }
        }
        String meant = Nearest.to(set.serviceName(), own);
        boolean elsewhere = set.document().isFromFile() && meant.isEmpty();
        set.report(
                MISSING.as(elsewhere ? severity(set, all) : Severity.ERROR),
                "spec.serviceName",
                "there is no Service '" + set.serviceName() + "'",
                meant.isEmpty() ? "add it, or use the name of an existing Service" : "did you mean " + meant + "?");
    }

    /** An error if members connect to each other by DNS name. A single pod rarely needs its DNS name. */
    private static Severity severity(Workload set, Inventory all) {
        if (!all.addresses().between(set).isEmpty()) {
            return Severity.ERROR;
        }
        return set.replicas() > 1 ? Severity.WARNING : Severity.INFO;
    }

    private static void notHeadless(Workload set, ServiceDocument service, Inventory all) {
        Document document = service.document();
        String address = service.text("clusterIP");
        if (address.equalsIgnoreCase("None")) {
            return;
        }
        if (Nodes.find(document.root(), "spec", "clusterIP") != null && address.isEmpty()) {
            document.report(
                    MISSPELT,
                    "spec.clusterIP",
                    "clusterIP is null or empty, so " + service.name() + " gets a cluster IP",
                    "write clusterIP: None");
        } else {
            boolean named = !all.addresses().between(set).isEmpty() || ErlangNames.areUnder(service.name(), set);
            Rule rule = named || !document.isFromFile() ? NOT_HEADLESS : NOT_HEADLESS.as(Severity.INFO);
            document.report(rule, "spec.clusterIP", service.name() + " is not headless", "set clusterIP: None");
        }
    }
}
