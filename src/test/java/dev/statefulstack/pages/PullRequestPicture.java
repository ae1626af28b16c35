package dev.statefulstack.pages;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.plan.report.PlanText;
import dev.statefulstack.internal.plan.summary.Reports;
import dev.statefulstack.kafka.KafkaStack;
import java.util.List;

/** README's picture: {@code plan} stops a pull request, and passes it after the fix that it names. The words are those of {@code plan}. */
final class PullRequestPicture {
    private static final int WIDTH = 860;
    private static final int LINE = 20;
    private static final String RED = "#cf222e";
    private static final String GREEN = "#1a7f37";

    private static final String CODE = "StatefulStack.kafka(\"kafka\").namespace(\"production\")";
    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka").namespace("production");

    private final StringBuilder shapes = new StringBuilder();
    private int y;

    private PullRequestPicture() {}

    static String svg() {
        return new PullRequestPicture().draw();
    }

    private String draw() {
        y = 40;
        text(28, "Two more Kafka brokers", "font-size='19' font-weight='600'", "#1f2328");
        text(WIDTH - 28, "#128", "font-size='19' text-anchor='end'", "#59636e");
        diff(".replicas(3)", ".replicas(5)");
        check(RED, "M-3,-3 L3,3 M3,-3 L-3,3", "this change puts data at risk");
        output(plan(KAFKA.replicas(5)), RED, "#fff8f8");
        diff(".replicas(5)", ".replicas(3).moreBrokers(2)");
        check(GREEN, "M-4,0 L-1,3 L4,-3", "passed");
        output(plan(KAFKA.replicas(3).moreBrokers(2)), GREEN, "#f6fef8");
        int height = y + 24;
        return "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' width='%d' height='%d' role='img'>\n"
                        .formatted(WIDTH, height, WIDTH, height)
                + "<title>plan stops a pull request, and passes it after the fix</title>\n"
                + "<rect x='1' y='1' width='%d' height='%d' rx='10' fill='#ffffff' stroke='#d1d9e0'/>\n"
                        .formatted(WIDTH - 2, height - 2)
                + shapes + "</svg>\n";
    }

    /** Returns the plan from three nodes to {@code branch}, without its totals and empty lines. */
    private static List<String> plan(KafkaStack branch) {
        Change change = Changes.between(
                Snapshot.ofText("main", KAFKA.replicas(3).yaml()), Snapshot.ofText("kafka.yaml", branch.yaml()));
        String text = new PlanText(Reports.of(change), false).forPlan("");
        return text.substring(0, text.indexOf("\nPlan: "))
                .lines()
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** Draws a commit that replaces the last calls of {@link #CODE}. */
    private void diff(String removed, String added) {
        y += 24;
        box(28, WIDTH - 56, 4 * LINE - 8, "#f6f8fa");
        y += 18;
        code(40, "Platform.java", "#59636e");
        y += 6;
        line("-  " + CODE + removed, "#ffebe9", "#82071e");
        line("+  " + CODE + added, "#dafbe1", "#116329");
    }

    private void check(String colour, String symbol, String result) {
        y += 34;
        mark(colour, symbol);
        text(52, "plan", "font-size='14' font-weight='600'", "#1f2328");
        text(92, result, "font-size='14'", "#59636e");
    }

    /** Draws a plan, with its verdict in {@code colour}. */
    private void output(List<String> plan, String colour, String background) {
        y += 12;
        box(28, WIDTH - 56, plan.size() * LINE + 16, background);
        y += 2;
        for (String line : plan) {
            y += LINE;
            code(40, line, line.startsWith("This change") ? colour : "#1f2328");
        }
        y += 14;
    }

    private void line(String text, String background, String colour) {
        shapes.append(
                "<rect x='29' y='%d' width='%d' height='%d' fill='%s'/>\n".formatted(y, WIDTH - 58, LINE, background));
        y += 15;
        code(40, text, colour);
        y += LINE - 15;
    }

    private void box(int x, int width, int height, String fill) {
        shapes.append("<rect x='%d' y='%d' width='%d' height='%d' rx='6' fill='%s' stroke='#d1d9e0'/>\n"
                .formatted(x, y, width, height, fill));
    }

    private void mark(String colour, String path) {
        shapes.append(
                "<g transform='translate(36,%d)'><circle r='8' fill='%s'/><path d='%s' stroke='#ffffff' stroke-width='2' fill='none'/></g>\n"
                        .formatted(y - 5, colour, path));
    }

    private void code(int x, String text, String colour) {
        text(
                x,
                text,
                "font-size='13' font-family='ui-monospace,SFMono-Regular,Menlo,Consolas,monospace' xml:space='preserve'",
                colour);
    }

    private void text(int x, String text, String style, String colour) {
        String family =
                style.contains("font-family") ? "" : " font-family='-apple-system,Segoe UI,Helvetica,Arial,sans-serif'";
        String escaped = text.replace("&", "&amp;").replace("<", "&lt;");
        shapes.append("<text x='%d' y='%d' fill='%s' %s%s>%s</text>\n".formatted(x, y, colour, style, family, escaped));
    }
}
