package dev.statefulstack.sequence;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a user does after reading a message: restores a version of the script, and runs a command. */
record Advice(Script.Version version, Command command) {
    private static final Pattern COMMAND = Pattern.compile(
            "statefulstack (apply|(?:replace|restart|rebalance|switchover) [\\w-]+|secrets [^.]*?--rotate[ =][\\w:/-]+)((?: (?:-n|--context|--without|--factor|--accept-risk)[ =][\\w,=-]+| --[a-z-]+)*)");

    /** A flag that overrides a check is offered under a condition, which this user does not take for granted. */
    private static final Pattern FLAGS = Pattern.compile(
            "(?:To run it,|When it is done,|that data is gone:) add (--(?:done|accept-risk) [\\w-]+|--[a-z-]+(?: --[a-z-]+)*)");

    /** This warning is never the reason for an exit code, so the user reads on. */
    private static final Pattern LEFT_PVC = Pattern.compile("warning: .* belongs to no member;.*\n  fix: .*");

    private static final Pattern BEGUN =
            Pattern.compile("its own manifests|the same manifests|the manifests that began it");
    private static final Pattern FORMER = Pattern.compile(
            "the manifests that the cluster runs|with the old image first|[Aa]pply the (old|former) manifests");

    /**
     * Returns the advice in a message, if it says what to type.
     *
     * @param same the command that has printed it
     * @param isRepair whether that command replaces a volume which the user knows to be broken
     */
    static Optional<Advice> in(String message, Command same, boolean isRepair) {
        // The user deals with one stack at a time.
        String text = LEFT_PVC.matcher(message)
                .replaceAll("")
                .replaceFirst("(?s)(fix: .*?)fix: .*", "$1")
                .replaceAll("\\s+", " ");
        Command apply = same.verb().equals("apply") ? same : Command.parse("apply");
        Script.Version former = text.contains("the template of an unfinished rollout")
                ? Script.Version.FORMER_ROLLED_BACK
                : Script.Version.FORMER;
        Matcher flags = FLAGS.matcher(text);
        Matcher command = COMMAND.matcher(text.substring(Math.max(0, text.indexOf("fix: "))));
        if (flags.find()) {
            return of(Script.Version.CURRENT, same.with(flags.group(1)));
        } else if (text.contains("was OOM-killed") && text.contains("rollback: revert")) {
            return of(Script.Version.ROLLED_BACK, same);
        } else if (isRepair && !same.has("--repair") && text.contains("add --repair")) {
            return of(Script.Version.CURRENT, same.with("--repair"));
        } else if (BEGUN.matcher(text).find()) {
            return of(Script.Version.BEGUN, command.find() ? typed(command) : apply);
        } else if (command.find()) {
            return of(FORMER.matcher(text).find() ? former : Script.Version.CURRENT, typed(command));
        } else if (FORMER.matcher(text).find()) {
            return of(former, apply);
        }
        // No repetition gives data a second copy, so the user turns to the other stacks.
        return text.contains("un the same command") && !text.contains("has data that no other member has")
                ? of(Script.Version.CURRENT, same)
                : Optional.empty();
    }

    private static Command typed(Matcher command) {
        return Command.parse((command.group(1) + command.group(2))
                .replaceAll(" (-n|--context)[ =]\\S+", "")
                .replaceAll("(--[a-z-]+)=", "$1 ")
                .replaceFirst("(?<=--rotate )[\\w-]+/", ""));
    }

    private static Optional<Advice> of(Script.Version version, Command command) {
        return Optional.of(new Advice(version, command));
    }
}
