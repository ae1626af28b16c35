package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.backups.Backups;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.secrets.PassphraseCopies;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code backups}: what can be restored. */
@Command(
        name = "backups",
        description = {
            "Lists each stack's backups with their restore tests, and prints the call that restores the most data.",
            "Runs Jobs with your kubectl. An empty cluster needs only the Secret of the store."
        },
        exitCodeList = {
            "0:all Jobs have succeeded",
            "1:a backup, a restore test or the list has failed, or a stack has errors",
            "2:the command line is wrong, the manifests have no backup, or kubectl fails"
        })
final class BackupsCommand extends CommandBase {
    @Option(names = "--now", description = "Takes a backup first, and waits for it.")
    private boolean now;

    @Option(
            names = "--test",
            description = "Runs the restore test first, and waits for it. Old backups expire if it passes.")
    private boolean test;

    @Option(
            names = "--stack",
            paramLabel = "NAME",
            description = "Only this stack, as NAME or NAMESPACE/NAME. Default: all that have backups")
    private @Nullable String stack;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for each Job, such as 90s or 6h. Default: ${DEFAULT-VALUE}")
    private String timeout = "24h";

    @Mixin
    private final ClusterInput input = new ClusterInput();

    @Override
    public Integer call() {
        return Terminal.exitCode(main, "backups", () -> {
            Duration limit = SessionOptions.duration(timeout);
            List<Document> documents = input.manifests(main.err).documents();
            boolean isSuccess = true;
            Cluster cluster = input.clusterToChange(main.err);
            List<Backups> selected = select(Backups.in(documents, cluster, limit, main.err));
            for (Backups backups : selected) {
                isSuccess &= run(backups);
            }
            List<Workload> cronJobs = selected.stream().map(Backups::cronJob).toList();
            PassphraseCopies copies = PassphraseCopies.read(cluster.kube(), cronJobs);
            cronJobs.stream()
                    .flatMap(job -> copies.reminder(job).stream())
                    .distinct()
                    .forEach(line -> main.err.println(Printable.line("note: " + line)));
            return isSuccess ? 0 : 1;
        });
    }

    private List<Backups> select(List<Backups> all) {
        if (all.isEmpty()) {
            throw new UnusableInputException(
                    "no stack has backups\n  fix: call .backup(Backup.toS3(url, secret)) on a stack or its environment");
        }
        List<Backups> selected = all.stream()
                .filter(each -> stack == null || stack.equals(each.stack()) || stack.equals(each.toString()))
                .toList();
        if (selected.isEmpty()) {
            throw new UnusableInputException("--stack: '" + stack + "' has no backups\n  fix: name one of "
                    + all.stream().map(String::valueOf).collect(Collectors.joining(", ")));
        }
        return selected;
    }

    private boolean run(Backups backups) {
        boolean isSuccess = true;
        if (now) {
            main.err.println(Printable.line(backups + ": taking a backup"));
            isSuccess = report(backups, backups.take());
        }
        if (test && isSuccess) {
            main.err.println(Printable.line(backups + ": running the restore test"));
            isSuccess = report(backups, backups.test());
        }
        Backups.JobResult list = backups.list();
        if (list.isSuccess()) {
            main.out.print(Printable.text(list.text()));
        }
        return report(backups, list) && isSuccess;
    }

    private boolean report(Backups backups, Backups.JobResult result) {
        if (!result.isSuccess()) {
            main.failure.println(Printable.text("backups: " + backups + ": " + result.problem()));
        }
        return result.isSuccess();
    }
}
