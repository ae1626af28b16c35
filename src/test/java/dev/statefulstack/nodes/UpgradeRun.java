package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.kube.Await;
import dev.statefulstack.nodes.UpgradePath.Image;
import dev.statefulstack.nodes.UpgradePath.Rollback;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.valkey.ValkeyStack;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The stages of {@link UpgradeNodesTest}. */
final class UpgradeRun {
    private static final String MEMBERS = "get pods -l apps.kubernetes.io/pod-index -o ";
    private static final String ACCEPT_DOWNGRADE =
            "--accept-risk image-goes-back,kafka-image-older,cassandra-image-older";
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private final UpgradePath<?> path;
    private final BackupRun backups;
    private final Scenario scenario;
    private final Application application;
    private Set<String> beforeUpgrade = Set.of();

    /** A backup, the image that restores it, and the numbers that were stored before and after it was taken. */
    record Saved(BackupSource source, Image image, Set<String> before, Set<String> after) {}

    UpgradeRun(UpgradePath<?> path, BackupRun backups) {
        this.path = path;
        this.backups = backups;
        scenario = backups.scenario;
        scenario.diagnoseEvery(Duration.ofMinutes(1));
        application = new Application(scenario, path.protocol());
        if (path.stack() instanceof EtcdStack || path.stack() instanceof ElasticsearchStack) {
            scenario.cannotAnswer("-- (hostname|getent) ");
        }
    }

    void startOlder() {
        start(path.yaml(path.older()));
        if (path.stack() instanceof ValkeyStack) {
            // The first primary would restart last. Any other stops while it still has an old replica.
            scenario.type("statefulstack switchover db -n production --yes");
        }
        application.prepare();
        scenario.keepWriting(application::write, application::read);
        assertThat(images()).containsOnly(built(path.older()));
    }

    void rollBackHalfway() {
        scenario.file("manifests.yaml", path.yaml(path.newer()));
        scenario.expecting("2 of 3 pods run an old revision")
                .within(budget())
                .stage("half of the upgrade, and its rollback", () -> {
                    if (path.stack() instanceof PostgreSqlStack) {
                        stopAfterPgUpgrade();
                    } else {
                        stopAfterOneMember();
                    }
                    apply(path.older(), ACCEPT_DOWNGRADE);
                });
    }

    /** pg_upgrade needs all servers stopped. */
    private Budget budget() {
        return path.stack() instanceof PostgreSqlStack ? Budget.FULL_STOP : Budget.PLANNED;
    }

    private void stopAfterPgUpgrade() {
        new Applies(scenario, path.flags()).killAt("job/db-pg-upgrade: running");
        scenario.kubectl("wait job/db-pg-upgrade --for=condition=Complete --timeout=5m");
    }

    /** Kills {@code apply}, which leaves the rollout held, and lets both versions serve writes together. */
    private void stopAfterOneMember() {
        String older = built(path.older());
        String newer = built(path.newer());
        new Applies(scenario, path.flags())
                .killAfter("until grep -qs 'replacing db-[0-9]' killed.log; do sleep 0.2; done");
        scenario.eventually(
                "one member is new", () -> assertThat(images()).containsExactlyInAnyOrder(older, older, newer));
        scenario.kubectl("wait pod/db-{0,1,2} --for=condition=Ready --timeout=10m");
        scenario.awaitWrites();
        assertThat(images()).containsExactlyInAnyOrder(older, older, newer);
    }

    void upgrade() {
        beforeUpgrade = numbers();
        scenario.within(budget()).stage("the upgrade", () -> apply(path.newer(), path.flags()));
        assertThat(backups.in("db-0", path.upgraded().command()))
                .containsPattern(path.upgraded().pattern());
        assertThat(application.refusals).as("the application was refused").isEmpty();
    }

    /** Runs the restore test on the last backup of {@code apply}, and on a new one. Returns the backup to restore. */
    Saved testBackups() {
        Set<String> afterUpgrade = numbers();
        backups.succeeds("--test");
        String newest = backups.succeeds("--now --test");
        if (path.rollback() == Rollback.ALWAYS) {
            return new Saved(BackupRun.printedCall(newest), path.newer(), afterUpgrade, numbers());
        }
        return new Saved(lastOfOlderVersion(newest), path.older(), beforeUpgrade, afterUpgrade);
    }

    private BackupSource lastOfOlderVersion(String list) {
        String series = path.name().split(" ", -1)[1];
        if (path.stack() instanceof PostgreSqlStack) {
            // Each major version has its own history.
            assertThat(list).contains("version " + series + ", WAL");
            return BackupRun.printedCall(list.substring(list.indexOf("version " + series + ", WAL"))
                    .replace("restore this history:", "restore:"));
        }
        String rows = list.lines()
                .filter(line -> line.matches(".*B +" + Pattern.quote(series) + " .*kept until.*"))
                .collect(Collectors.joining("\n"));
        assertThat(rows).as(list).isNotEmpty();
        return BackupRun.STORE.of(Namespace.NAME, "db").at(BackupRun.newest(rows));
    }

    void rollBack() {
        scenario.stage("the rollback of the whole upgrade", () -> apply(path.older(), ACCEPT_DOWNGRADE));
    }

    void checkDowngradeIsRefused() {
        String generations = "get statefulsets -o jsonpath={..metadata.generation}";
        String before = scenario.kubectl(generations);
        String flags = path.allowsDowngrade() ? "" : ACCEPT_DOWNGRADE;
        var refused = scenario.run("statefulstack apply --yes --prune --delete-data --end-rollback " + flags + " "
                + scenario.file("older.yaml", path.yaml(path.older())) + " 2>&1 | tee -a apply.log");
        assertThat(refused.exitCode()).as(refused.out()).isOne();
        assertThat(refused.out()).contains(flags.isEmpty() ? "no step removes the risk" : "Do not apply this change");
        assertThat(scenario.kubectl(generations)).as(refused.out()).isEqualTo(before);
    }

    void restore(Saved saved) {
        scenario.stopWriting();
        application.end();
        backups.loseNamespace();
        start(path.restoredYaml(saved.image(), saved.source()));
        application.end();
        assertThat(images()).containsOnly(built(saved.image()));
        if (path.stack() instanceof RabbitMqStack) {
            // The definitions have the queue, without which the read fails, but no messages.
            assertThat(numbers()).isEmpty();
        } else {
            assertThat(numbers()).isNotEmpty().containsAll(saved.before()).isSubsetOf(saved.after());
        }
        scenario.eventually("the restored stack accepts a write", () -> application.write("0"));
    }

    private void start(String yaml) {
        if (path.stack() instanceof ElasticsearchStack) {
            new SharedDirectory(scenario).start(yaml);
        } else {
            scenario.start(yaml);
        }
    }

    private void apply(Image image, String flags) {
        scenario.file("manifests.yaml", path.yaml(image));
        new Applies(scenario, flags).run();
        assertThat(images()).containsOnly(built(image));
    }

    /** Returns the members' images, in the order of their names. */
    private List<String> images() {
        return scenario.kubectl(MEMBERS + "'custom-columns=:.spec.containers[0].image' --no-headers")
                .lines()
                .toList();
    }

    /** Debian may have moved on to another patch release. */
    private String built(Image image) {
        return scenario.built(image.name());
    }

    private Set<String> numbers() {
        return NUMBER.matcher(Await.success("all is read", Await.LONG, Scenario.PAUSE, application::read))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }
}
