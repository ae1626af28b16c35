package dev.statefulstack.internal.ops.rotate;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.plan.action.Write.Deletion.Flag;
import java.util.List;

/** Runs a CronJob now, or a Job again, so that it passes the Secrets to the servers. */
record JobRun(Workload workload) implements ReaderUpdate {
    @Override
    public String title() {
        return "Run " + workload.document() + ", and wait for it.";
    }

    @Override
    public List<Action> actions(String time) {
        Document manifest = workload.document();
        if (!manifest.kind().equals("CronJob")) {
            return List.of(delete(manifest), Actions.apply("", "", List.of(manifest)), Actions.completed(manifest));
        }
        // A CronJob's name leaves room for eleven characters.
        Document job = Actions.jobOf(manifest, manifest.name() + "-rotation");
        return List.of(
                // A run that began with the former values could undo this one.
                Actions.of(workload, new ActionKind.DeleteRuns(job.name(), manifest.name())),
                new Action(new Write.CreateJob(job.name(), manifest.name()), job),
                Actions.completed(job),
                delete(job));
    }

    private static Action delete(Document job) {
        return Actions.delete(job, Flag.FOREGROUND, Flag.IF_PRESENT);
    }
}
