package dev.statefulstack.deployment;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.Autoscaled;
import dev.statefulstack.internal.generate.ProcessValidator;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.stack.DevelopmentShape;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.ProcessBase;
import java.util.List;

/**
 * A Deployment with a headless Service, for client-side load balancing. DNS returns the addresses of all ready pods, and the client picks
 * one for each call. This suits gRPC, whose long-lived connections would stay with one pod behind a ClusterIP Service.
 *
 * <p>Your application must do three things:
 *
 * <ul>
 *   <li>Clients use the {@code round_robin} policy. The default policy uses only one address.
 *   <li>Servers close connections after a few minutes. Otherwise clients never discover new pods.
 *   <li>Server certificates include the name of the headless Service.
 * </ul>
 */
@CheckReturnValue
public final class DeploymentStack extends ProcessBase<DeploymentStack> {
    private static final String DEFAULT_CPU = "250m";
    private static final String DEFAULT_MEMORY = "512Mi";

    private DeploymentStack(Options options) {
        super(options);
    }

    /** Creates a Deployment with this name, and the headless Service {@code <name>-headless}. */
    public static DeploymentStack named(String name) {
        return new DeploymentStack(options(name, DEFAULT_CPU, DEFAULT_MEMORY)
                .orElse(DeploymentOptions.DRAIN, DeploymentModeler.DRAIN)
                .orElse(DeploymentOptions.CLIENT_SERVICE, true));
    }

    /**
     * Sets the connection draining time: the seconds that a terminating pod keeps serving. Default: 40, which suits kubeadm's DNS cache of
     * 30 seconds. With a cache of 5 seconds, 15 is enough.
     *
     * <p>Clients query DNS once when the pod closes their connections, and not again for 30 seconds, so the pod's address must be gone by
     * then. Before Kubernetes 1.30, the image must contain the {@code sleep} program.
     */
    public DeploymentStack drain(int seconds) {
        return set(DeploymentOptions.DRAIN, seconds);
    }

    /** Omits the ClusterIP Service {@code <name>}, which serves clients without client-side load balancing. */
    public DeploymentStack withoutClientService() {
        return record(DeploymentOptions.CLIENT_SERVICE, false);
    }

    /**
     * Returns the gRPC target for clients in the Kubernetes cluster, such as
     * {@code dns:///grpc-service-headless.production.svc.cluster.local:50051}. The three slashes select the pod's default DNS server.
     *
     * @throws InvalidStackException if the stack has an error finding
     */
    public String target() {
        Settings settings = settings();
        return "dns:///" + settings.dns().service(Identity.headless(settings.name())) + ":"
                + DeploymentModeler.clientPorts(settings).getFirst().number();
    }

    /** Omits {@code spec.replicas}, so that an autoscaler can set it. {@link #replicas} is then only the expected size. */
    public DeploymentStack autoscaled() {
        return record(Autoscaled.OPTION, true);
    }

    /** Undoes {@link #autoscaled}. */
    public DeploymentStack withoutAutoscaled() {
        return unset(Autoscaled.OPTION);
    }

    @Override
    protected DeploymentStack copy(Options options) {
        return new DeploymentStack(options);
    }

    @Override
    protected DevelopmentShape development(DevelopmentShape shape) {
        return shape.allow("headless-deploy-single-replica");
    }

    @Override
    protected boolean hasStatefulSets() {
        return false;
    }

    @Override
    protected List<Rule> rules() {
        return ProcessValidator.rulesWith(DeploymentValidator.class);
    }

    @Override
    protected void check(Settings settings, Report report) {
        new DeploymentValidator(settings, report).run();
    }

    @Override
    protected StackModel model(Settings settings) {
        return DeploymentModeler.model(settings);
    }
}
