package dev.statefulstack.internal.model.resources;

import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.plan.Port;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the Services, and their routes. */
final class Services {
    private final ResourceFactory factory;
    private final StackModel model;

    Services(ResourceFactory factory, StackModel model) {
        this.factory = factory;
        this.model = model;
    }

    Service build(ServiceModel access) {
        ServiceSpec spec = new ServiceSpec();
        switch (access.kind()) {
            case MEMBERS -> {
                spec.setClusterIP("None");
                // Members must resolve each other before any of them is ready.
                spec.setPublishNotReadyAddresses(true);
            }
            case BACKENDS -> spec.setClusterIP("None");
            case CLIENTS -> spec.setType("ClusterIP");
            case EXTERNAL -> {
                // The type is set below, from the external access.
            }
        }
        if (Labels.PRIMARY.equals(access.role().labels().get(Labels.STATE))) {
            // If a node loses the API server, all its pods become unready, including a primary that still works.
            spec.setPublishNotReadyAddresses(true);
        }
        if (access.external() != null && access.external().member() != null) {
            // Clients are sent to this very member: a broker leads some partitions while it catches up on others.
            spec.setPublishNotReadyAddresses(true);
        }
        ipFamilies(spec, access);
        spec.setSelector(new LinkedHashMap<>(model.labels().selector(access.role())));
        List<ServicePort> ports = new ArrayList<>();
        for (Port port : access.ports()) {
            ports.add(port(port));
        }
        spec.setPorts(ports);
        Service service = new Service();
        service.setMetadata(factory.metadata(access.name(), access.role()));
        if (!model.scrapedPorts(access.ports()).isEmpty()) {
            service.getMetadata().getLabels().put(Labels.SCRAPE, "true");
            service.getMetadata().getLabels().put(Labels.STACK, model.labels().stack());
        }
        service.setSpec(spec);
        if (access.external() != null) {
            open(service, access.external());
        }
        return service;
    }

    /** Spells out the CRD's defaults, so that the stored object equals the manifest. Source: kubernetes-sigs/gateway-api 1.5.1. */
    GenericKubernetesResource route(ServiceModel access, ServiceModel.Route route) {
        Map<String, Object> parent = reference(
                "gateway.networking.k8s.io", "Gateway", route.gateway().name());
        parent.put("namespace", route.gateway().namespace());
        parent.put("port", route.gateway().port());
        Map<String, Object> backend = reference("", "Service", access.name());
        backend.put("port", access.ports().getFirst().number());
        backend.put("weight", 1);
        Map<String, Object> spec = new LinkedHashMap<>();
        spec.put("parentRefs", List.of(parent));
        spec.put("hostnames", List.of(route.host()));
        spec.put("rules", List.of(Collections.singletonMap("backendRefs", List.of(backend))));
        GenericKubernetesResource resource = new GenericKubernetesResource();
        resource.setApiVersion(ServiceModel.Route.API_VERSION);
        resource.setKind(ServiceModel.Route.KIND);
        resource.setMetadata(factory.metadata(access.name(), access.role()));
        resource.setAdditionalProperty("spec", spec);
        return resource;
    }

    private static Map<String, Object> reference(String group, String kind, String name) {
        Map<String, Object> reference = new LinkedHashMap<>();
        reference.put("group", group);
        reference.put("kind", kind);
        reference.put("name", name);
        return reference;
    }

    /** Headless Services keep one address per pod: members count them, and compare them with {@code status.podIP}. */
    private void ipFamilies(ServiceSpec spec, ServiceModel access) {
        if (access.isIpv6Only()) {
            spec.setIpFamilies(new ArrayList<>(List.of("IPv6")));
        } else if (model.target().hasIpv6() && spec.getClusterIP() == null) {
            spec.setIpFamilyPolicy("PreferDualStack");
        }
    }

    private static void open(Service service, ServiceModel.ExternalExposure outside) {
        ServiceSpec spec = service.getSpec();
        if (outside.route() == null) {
            spec.setType(outside.nodePort() == null ? "LoadBalancer" : "NodePort");
            spec.setExternalTrafficPolicy(outside.keepsClientAddress() ? "Local" : "Cluster");
        } else {
            spec.setType("ClusterIP");
        }
        spec.setLoadBalancerClass(outside.loadBalancerClass());
        spec.setLoadBalancerSourceRanges(new ArrayList<>(outside.sourceRanges()));
        if (outside.member() != null) {
            // The StatefulSet controller puts each pod's own name into this label.
            spec.getSelector().put("statefulset.kubernetes.io/pod-name", outside.member());
        }
        for (ServicePort port : spec.getPorts()) {
            port.setNodePort(outside.nodePort());
        }
        service.getMetadata().getAnnotations().putAll(outside.annotations());
    }

    /** The target port has the same number, because clients of a headless Service connect to pods directly. */
    private static ServicePort port(Port port) {
        ServicePort servicePort = new ServicePort();
        servicePort.setName(port.name());
        servicePort.setPort(port.number());
        servicePort.setTargetPort(new IntOrString(port.number()));
        servicePort.setProtocol(port.protocol().toString());
        servicePort.setAppProtocol(port.appProtocol());
        return servicePort;
    }
}
