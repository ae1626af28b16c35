// The script's wildcard import also has a Probe and a Toleration.
import io.fabric8.kubernetes.api.model.*;

List<Class<?>> imported = List.of(Applier.class, Step.class, UnusableInputException.class, Verdict.class, Finding.class, Severity.class,
        Lint.class, LintResult.class, ClientView.class, DnsRecord.class, KubernetesVersion.class, NodePool.class, ApplicationBase.class,
        InvalidStackException.class, LoadBalancer.class, ProcessBase.class, Requirement.class, ServerBase.class, StackBase.class,
        StackProvider.class, SupportsBackup.class, RoleAttribute.class, CronJob.class, Job.class);
// A nested type hides an import only inside its class.
class Tickets { enum Severity { LOW } }
Severity level = Severity.WARNING;
Probe probe = Probe.http("app", "/");

emit(StatefulStack.etcd("etcd").namespace("shop").toleration("dedicated", Toleration.Effect.NO_SCHEDULE));
