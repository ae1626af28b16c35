package dev.statefulstack.internal.ops.rotate;

import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.SecretUse;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import java.util.List;

/**
 * Stores a password of a Secret in servers that keep their own copy. It travels on standard input.
 *
 * @param isCheck whether the restarted pods store the same password again, which proves that the servers accept it
 */
record PasswordChange(SecretUse use, Credential.Setter setter, boolean isCheck) implements ReaderUpdate {
    /** Cassandra limits how often a password may change. */
    private static final int PAUSE_SECONDS = 6;

    private String key() {
        return (isCheck ? "" : SecurePaths.SPARE) + use.key();
    }

    @Override
    public String title() {
        return (isCheck ? "Check the password in " : "Set the password in ")
                + use.workload().document() + ".";
    }

    @Override
    public List<Action> actions(String time) {
        ActionKind.Exec exec =
                new ActionKind.Exec(use.workload().firstPod(), use.container(), setter.program(), List.of());
        Action set = Actions.of(
                use.workload(),
                new ActionKind.ExecWithSecret(exec, setter.input(), new ActionKind.SecretKey(use.secret(), key())));
        // The command may print nothing, so a second one confirms it: the former password no longer works, or this one
        // sets it.
        return isCheck ? List.of(set) : List.of(set, Actions.sleep(PAUSE_SECONDS), set.doneIf(setter.rejected()));
    }

    /** An interrupted run may have set the password already, so a rejection is no failure then. */
    @Override
    public void run(Context context) {
        List<Action> actions = actions(context.time().toString());
        actions.forEach(
                action -> context.run(context.isRepeated() && !isCheck ? action.doneIf(setter.rejected()) : action));
    }
}
