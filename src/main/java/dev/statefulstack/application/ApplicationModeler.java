package dev.statefulstack.application;

import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.generate.ProcessModeler;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.Safeguards;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;

/** Computes the model of an application as a Deployment. */
final class ApplicationModeler {
    /** Kubernetes' default. */
    private static final int GRACE = 30;

    private ApplicationModeler() {}

    static StackModel model(Settings settings) {
        ProcessModeler process = new ProcessModeler(settings);
        Connections connections = new Connections(settings);
        Identity identity = process.identity();
        Lifecycle lifecycle = new Lifecycle(
                Lifecycle.Start.PARALLEL,
                process.initContainers(),
                process.probes(null, process.defaultReadiness()),
                new Lifecycle.Stop(process.grace(GRACE), null),
                0);
        Group pods = Group.stateful(
                        identity,
                        process.ports(),
                        connect(process.container(), connections),
                        connect(process.storage(List.of()), connections),
                        lifecycle)
                .stateless();

        List<ServiceModel> services = new ArrayList<>();
        List<Port> open = Port.withRole(process.ports(), Port.Role.CLIENT);
        if (!open.isEmpty()) {
            services.add(new ServiceModel(settings.name(), ServiceModel.Kind.CLIENTS, identity.role(), open));
        }
        // Prometheus finds the pods through a headless Service.
        List<Port> metrics = Port.withRole(process.ports(), Port.Role.METRICS);
        if (!metrics.isEmpty()) {
            services.add(new ServiceModel(identity.headless(), ServiceModel.Kind.BACKENDS, identity.role(), metrics));
        }
        Safeguards guard = new Safeguards(settings.name(), identity.role(), process.ports(), 1);
        StackModel model = process.complete(settings.model(
                settings.name(),
                process.version(),
                new StackModel.Parts(List.of(pods), services, List.of(guard), List.of())));

        List<Task> jobs = new ArrayList<>();
        for (Task job : model.parts().tasks()) {
            jobs.add(new Task(
                    job.purpose(),
                    connect(job.container(), connections),
                    connect(job.storage(), connections),
                    job.reaches(),
                    job.schedule()));
        }
        return model.withTasks(jobs);
    }

    private static Container connect(Container container, Connections connections) {
        List<Env> env = new ArrayList<>(container.env());
        env.addAll(connections.env());
        return container.withEnv(env);
    }

    private static Storage connect(Storage storage, Connections connections) {
        List<Storage.Files> files = new ArrayList<>(storage.files());
        files.addAll(connections.files());
        return new Storage(storage.claims(), storage.scratch(), files);
    }
}
