package dev.statefulstack.internal.model;

import dev.statefulstack.plan.DnsRecord;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;

/** Computes the DNS records of a model, ordered by Service, member and port. */
public final class DnsRecords {
    /** CoreDNS names an endpoint without a host name after its IP address. */
    private static final String DASHED_ADDRESS = "<dashed-address>";

    private final StackModel model;
    private final Dns dns;
    private final List<DnsRecord> records = new ArrayList<>();

    private DnsRecords(StackModel model) {
        this.model = model;
        this.dns = new Dns(model.target());
    }

    public static List<DnsRecord> of(StackModel model) {
        DnsRecords records = new DnsRecords(model);
        for (ServiceModel access : model.parts().services()) {
            switch (access.kind()) {
                case MEMBERS -> records.addMembers(access);
                case BACKENDS -> records.addBackends(access, model.members(access.role()));
                case CLIENTS, EXTERNAL -> records.addClients(access);
            }
        }
        for (Exporter exporter : model.exporters()) {
            records.addBackends(exporter.service(model.labels().stack()), 1);
        }
        return List.copyOf(records.records);
    }

    private void addMembers(ServiceModel access) {
        List<String> names = new ArrayList<>();
        List<String> hosts = new ArrayList<>();
        for (Group group : model.groups()) {
            if (group.identity().headless().equals(access.name())) {
                for (Member member : group.identity().members(dns)) {
                    names.add(member.name());
                    hosts.add(member.host());
                }
            }
        }
        for (int i = 0; i < names.size(); i++) {
            List<String> answer = List.of(names.get(i));
            address(hosts.get(i), DnsRecord.Scope.CLUSTER, answer);
            address(dns.shortMember(names.get(i), access.name()), DnsRecord.Scope.NAMESPACE, answer);
        }
        serviceNames(access, names);
        for (Port port : access.ports()) {
            srv(port, access.name(), hosts);
        }
    }

    /** The pods of a Deployment have no host names, so each endpoint is named after its IP address. */
    private void addBackends(ServiceModel access, int pods) {
        serviceNames(access, List.of(pods + (pods == 1 ? " pod that is ready" : " pods that are ready")));
        List<String> targets = new ArrayList<>();
        for (int i = 0; i < pods; i++) {
            targets.add(dns.member(DASHED_ADDRESS, access.name()));
        }
        for (Port port : access.ports()) {
            srv(port, access.name(), targets);
        }
    }

    private void addClients(ServiceModel access) {
        serviceNames(access, List.of("Service " + access.name()));
        for (Port port : access.ports()) {
            srv(port, access.name(), List.of(dns.service(access.name())));
        }
    }

    private void serviceNames(ServiceModel access, List<String> answers) {
        address(dns.service(access.name()), DnsRecord.Scope.CLUSTER, answers);
        address(access.name(), DnsRecord.Scope.NAMESPACE, answers);
    }

    private void address(String name, DnsRecord.Scope scope, List<String> answers) {
        records.add(new DnsRecord(name, DnsRecord.Type.A, scope, answers));
    }

    /**
     * CoreDNS shares a weight of 100 among the answers, rounded down, at least 1; the priority is always 0. Source:
     * coredns plugin/backend_lookup.go.
     */
    private void srv(Port port, String service, List<String> targets) {
        int weight = Math.max(1, 100 / Math.max(1, targets.size()));
        List<String> answers = new ArrayList<>();
        for (String target : targets) {
            answers.add("0 " + weight + " " + port.number() + " " + target);
        }
        records.add(new DnsRecord(dns.srv(port, service), DnsRecord.Type.SRV, DnsRecord.Scope.CLUSTER, answers));
    }
}
