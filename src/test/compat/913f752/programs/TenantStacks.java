package programs;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.NodePool;
import dev.statefulstack.plan.Toleration;
import dev.statefulstack.postgresql.RoleAttribute;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.LoadBalancer;
import dev.statefulstack.stack.Requirement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

public class TenantStacks {
    public static final List<Requirement.Kind> KINDS =
            List.of(Requirement.Kind.EGRESS, Requirement.Kind.NODES, Requirement.Kind.QUOTA, Requirement.Kind.RUNTIME_CLASS);

    public Map<String, ? extends AnyStack> cases() {
        var db = StatefulStack.postgresql("db").namespace("shop").secure().login("orders");
        var kafka = StatefulStack.kafka("kafka").namespace("shop").secure();
        var search = StatefulStack.elasticsearch("search").namespace("shop").secure();
        var pool = NodePool.any().nodeSelectorIn("pool", "a", "b").toleration("dedicated", Toleration.Effect.NO_SCHEDULE);
        var balancer = LoadBalancer.of("db.example.com", "203.0.113.0/24").annotation("example.com/scheme", "internal").loadBalancerClass("example.com/lb");

        Map<String, AnyStack> stacks = new LinkedHashMap<>();
        stacks.put("roles", db.loginAttribute("orders", RoleAttribute.CREATEDB).connectionLimit("orders", 20).icuLocale("orders", "de-DE"));
        stacks.put("pooler", db.pooler(3).poolerCpu("100m", "1").poolerMemory("128Mi").externalPooler(balancer));
        stacks.put("slots", db.synchronousReplication().failoverSlots().external(balancer));
        stacks.put("undone", db.pooler().withoutPooler().label("team", "a").withoutLabel("team").withoutLogin("orders"));
        stacks.put("pods", db.memory("3Gi", "4Gi").defaultCpuLimit("4").requireNodeSpread().nodeSelectorExists("ssd")
                .editPods(pod -> pod.getSpec().setRuntimeClassName("gvisor")));
        stacks.put("replication", kafka.defaultReplicationFactor(3).minInSyncReplicas(2).jvmOption("-Duser.timezone=UTC"));
        stacks.put("controllers", kafka.dedicatedControllers(3).controllerNodes(pool).controllerStorageClass("fast"));
        stacks.put("certificates", kafka.login("billing", Grant.readPrefix("orders."), Grant.group("billing"), Grant.transactionalIdPrefix("billing-"))
                .certificateLogin("billing", 2).jdkImage("eclipse-temurin:21.0.12_8-jdk-noble"));
        stacks.put("lag", kafka.consumerLag());
        stacks.put("masters", search.dedicatedMasters(3).masterNodes(pool).jvmOption("-Duser.timezone=UTC"));
        stacks.put("rabbit", StatefulStack.rabbitmq("rabbit").namespace("shop").secure().external(LoadBalancer.of("mq.example.com", "203.0.113.0/24")));
        stacks.put("etcd", StatefulStack.etcd("etcd").namespace("shop").config("log-level", "warn"));
        stacks.put("zookeeper", StatefulStack.zookeeper("zk").namespace("shop").config("maxClientCnxns", "100").jvmOption("-Duser.timezone=UTC"));
        stacks.put("environment", Environment.only(db).defaultCpuLimit("4").requireNodeSpread().nodeSelectorIn("pool", "a")
                .editPods(pod -> pod.getSpec().setRuntimeClassName("gvisor")).stacks().get(0));
        return stacks;
    }
}
