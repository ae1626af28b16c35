package dev.statefulstack.internal.model.resources;

import dev.statefulstack.plan.Labels;
import dev.statefulstack.plan.Plan;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.ServicePlan;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** Builds the Services. */
final class Services {
    private final ResourceFactory factory;
    private final Plan plan;

    Services(ResourceFactory factory, Plan plan) {
        this.factory = factory;
        this.plan = plan;
    }

    Service build(ServicePlan access) {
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
        ipFamilies(spec, access);
        spec.setSelector(new LinkedHashMap<>(plan.labels().selector(access.role())));
        List<ServicePort> ports = new ArrayList<>();
        for (Port port : access.ports()) {
            ports.add(port(port));
        }
        spec.setPorts(ports);
        Service service = new Service();
        service.setMetadata(factory.metadata(access.name(), access.role()));
        if (!plan.scrapedPorts(access.ports()).isEmpty()) {
            service.getMetadata().getLabels().put(Labels.SCRAPE, "true");
            service.getMetadata().getLabels().put(Labels.STACK, plan.labels().stack());
        }
        service.setSpec(spec);
        if (access.external() != null) {
            open(service, access.external());
        }
        return service;
    }

    /** Headless Services keep one address per pod: members count them, and compare them with {@code status.podIP}. */
    private void ipFamilies(ServiceSpec spec, ServicePlan access) {
        if (access.isIpv6Only()) {
            spec.setIpFamilies(new ArrayList<>(List.of("IPv6")));
        } else if (plan.target().hasIpv6() && spec.getClusterIP() == null) {
            spec.setIpFamilyPolicy("PreferDualStack");
        }
    }

    private static void open(Service service, ServicePlan.ExternalExposure outside) {
        ServiceSpec spec = service.getSpec();
        spec.setType(outside.nodePort() == null ? "LoadBalancer" : "NodePort");
        spec.setExternalTrafficPolicy(outside.keepsClientAddress() ? "Local" : "Cluster");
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
