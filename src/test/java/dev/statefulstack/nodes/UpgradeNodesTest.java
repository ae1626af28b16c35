package dev.statefulstack.nodes;

import dev.statefulstack.nodes.UpgradePath.Rollback;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each {@link UpgradePath} while an application writes. After every stage, all acknowledged writes must be there.
 *
 * <ol>
 *   <li>Start the old version.
 *   <li>If the path has a rollback, kill {@code apply} halfway, and apply the old manifests.
 *   <li>Upgrade. The last backup and a new one must pass the restore test.
 *   <li>Apply the old manifests again, which roll back or are refused.
 *   <li>Delete the namespace, and restore a backup. After a refusal, that is the old version's, which is then the only rollback.
 * </ol>
 *
 * <p>{@code -Dupgrade.paths=REGEX} selects paths by name.
 */
@Tag("release")
class UpgradeNodesTest {
    static Stream<UpgradePath<?>> paths() {
        Pattern selected = Pattern.compile(System.getProperty("upgrade.paths", ""), Pattern.CASE_INSENSITIVE);
        return UpgradePath.ALL.stream()
                .filter(path -> selected.matcher(path.name()).find());
    }

    @ParameterizedTest
    @MethodSource("paths")
    void keepsItsData(UpgradePath<?> path) throws IOException {
        try (BackupRun backups =
                new BackupRun(path.newer().script(), path.older().script())) {
            UpgradeRun run = new UpgradeRun(path, backups);
            run.startOlder();
            if (path.rollback() != Rollback.NEVER) {
                run.rollBackHalfway();
            }
            run.upgrade();
            Optional<UpgradeRun.Saved> saved =
                    path.restore() == null ? Optional.empty() : Optional.of(run.testBackups());
            if (path.rollback() == Rollback.ALWAYS) {
                run.rollBack();
            } else {
                run.checkDowngradeIsRefused();
            }
            saved.ifPresent(run::restore);
        }
    }
}
