package dev.statefulstack.sweep;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.sequence.Command;
import dev.statefulstack.sequence.Declaration;
import dev.statefulstack.sequence.Event;
import dev.statefulstack.sequence.Installation;
import dev.statefulstack.sequence.Interruption;
import dev.statefulstack.sequence.Invariant;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Lets sequences run on a {@link SimulatedCluster}. */
class SimulatedInstallation implements Installation {
    /** Enough for a rollout of the largest stack. */
    private static final int SETTLING_TICKS = 8;

    private static final Pattern KEPT = Pattern.compile("the old PV (\\S+) stays until you remove it");

    /** The objects of each stack after its first {@code apply}. */
    private static final Map<Declaration, Store> INSTALLED = new ConcurrentHashMap<>();

    private final SimulatedCluster cluster;
    private final Servers servers;
    private final Partitions partitions;
    private final Map<String, String> brokerSettings;

    SimulatedInstallation(List<Declaration> stacks) {
        this(stacks, RolloutBehavior.BEFORE_1_37);
    }

    SimulatedInstallation(List<Declaration> stacks, RolloutBehavior rollouts) {
        SimulatedCluster merged = new SimulatedCluster(rollouts);
        for (Declaration stack : stacks) {
            INSTALLED.computeIfAbsent(stack, SimulatedInstallation::install).copy().objects.values().stream()
                    // Only a stack with backups has added a passphrase to the store's Secret.
                    .filter(object -> object.path("data").size()
                            >= merged.store
                                    .objects
                                    .getOrDefault(Store.key(object), object)
                                    .path("data")
                                    .size())
                    .forEach(merged.store::create);
        }
        merged.store.all("pod").forEach(merged.servers::started);
        cluster = merged.copy();
        servers = cluster.servers;
        partitions = new Partitions(cluster.store, servers.brokers);
        brokerSettings = Map.copyOf(servers.brokers.settings);
        for (Declaration stack : stacks) {
            if (stack.name().equals("kafka")) {
                partitions.install(stack.number("factor"));
            }
        }
        cluster.controllers.tick();
    }

    /** A stopped stack has run before, so it has volumes. */
    private static Store install(Declaration stack) {
        Procedure procedure =
                Procedure.apply("", ParsedManifests.yaml(stack.with("stopped", "no")), ParsedManifests.yaml(stack));
        SimulatedCluster cluster = procedure.start();
        if (stack.isStopped() && !procedure.run(cluster, cluster).isSuccess()) {
            throw new AssertionError(stack + " cannot be installed");
        }
        return cluster.store;
    }

    @Override
    public Result run(Command command, List<Declaration> script, Interruption interruption) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        Interrupter interrupter = new Interrupter(interruption, false);
        InterruptedKubectl kubectl = new InterruptedKubectl(cluster, interrupter);
        cluster.witness.deleted.clear();
        String message = "";
        int exitCode;
        try {
            exitCode = execute(
                    new SimulatedCli(
                            new Cluster(kubectl, cluster, "simulated", out), Instant.parse(cluster.store.time()), out),
                    command,
                    script);
        } catch (StoppedException e) {
            exitCode = e.isPause() ? Result.PAUSED : 1;
            message = e.getMessage();
        } catch (UnusableInputException e) {
            exitCode = 2;
            message = e.getMessage();
        } catch (FaultyKubectl.Killed e) {
            exitCode = Result.KILLED;
        }
        servers.startsSlowly = false;
        if (command.values("--accept-risk").contains("data-lost")) {
            // The user has given up that data, and removes what was kept of it.
            KEPT.matcher(printed.toString(StandardCharsets.UTF_8))
                    .results()
                    .forEach(volume -> cluster.store.objects.remove("persistentvolume/" + volume.group(1)));
        }
        cluster.controllers.tick();
        return new Result(
                exitCode,
                printed.toString(StandardCharsets.UTF_8),
                message,
                interrupter.writes(),
                cluster.witness.deleted.stream()
                        .map(key -> key.substring(key.indexOf('/') + 1))
                        .collect(Collectors.toSet()));
    }

    /** Runs the command itself. {@link PlantedFaultsTest} replaces it with a faulty one. */
    int execute(SimulatedCli cli, Command command, List<Declaration> script) {
        return cli.run(command, script);
    }

    @Override
    public String manifests(Declaration declared) {
        return declared.yaml();
    }

    @Override
    public void suffer(Event.Incident incident) {
        switch (incident.kind()) {
            case MEMBER_GOES_DOWN -> servers.down.add(incident.target());
            case POD_IS_EVICTED -> cluster.drain(incident.target());
            case DISK_IS_LOST -> servers.disks.lose(incident.target());
            case DATA_IS_CORRUPT -> {
                // Only the user notices it.
            }
            case PARTITION_IS_CREATED -> partitions.create();
            case TIME_PASSES -> {
                servers.down.clear();
                for (int i = 1; i < SETTLING_TICKS; i++) {
                    cluster.controllers.tick();
                }
            }
        }
        cluster.controllers.tick();
    }

    @Override
    public List<ObjectNode> objects(String kind) {
        return cluster.store.all(kind);
    }

    @Override
    public List<String> membershipProblems(String stack) {
        return servers.membership.problems(stack);
    }

    @Override
    public List<String> temporarySettings(String stack) {
        return stack.equals("kafka") && !servers.brokers.settings.equals(brokerSettings)
                ? List.of("the settings " + servers.brokers.settings)
                : servers.membership.exclusions(stack);
    }

    @Override
    public Map<Invariant, String> harm() {
        Map<Invariant, String> harm = new EnumMap<>(Invariant.class);
        cluster.witness.unsafe.forEach(what -> harm.putIfAbsent(Invariant.DISRUPTS_SAFELY, what));
        List<String> bad = cluster.store.all("pod").stream()
                .filter(Servers::hasBadTemplate)
                .map(Store::name)
                .toList();
        if (bad.size() > 1) {
            harm.putIfAbsent(Invariant.DISRUPTS_SAFELY, "a bad template has reached " + bad);
        }
        servers.disks.wrongStarts.forEach(what -> harm.putIfAbsent(Invariant.READABLE_DATA, what));
        partitions.stranded().forEach(what -> harm.putIfAbsent(Invariant.KEEPS_DATA, what));
        return harm;
    }
}
