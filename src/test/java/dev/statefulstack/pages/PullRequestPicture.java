package dev.statefulstack.pages;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.plan.report.PlanText;
import dev.statefulstack.internal.plan.summary.Reports;
import dev.statefulstack.kafka.KafkaStack;
import java.util.List;

/** README's picture: a pull request that {@code plan} stops, with the words of {@code plan}. */
final class PullRequestPicture {
    private static final int WIDTH = 860;
    private static final int LINE = 20;

    private final StringBuilder shapes = new StringBuilder();
    private int y;

    private PullRequestPicture() {}

    static String svg() {
        return new PullRequestPicture().draw();
    }

    private String draw() {
        List<String> plan = plan();
        y = 40;
        text(28, "Two more Kafka brokers", "font-size='19' font-weight='600'", "#1f2328");
        text(WIDTH - 28, "#128", "font-size='19' text-anchor='end'", "#59636e");
        y += 34;
        box(28, WIDTH - 56, 4 * LINE - 4, "#f6f8fa");
        y += 18;
        code(40, "Platform.java", "#59636e");
        y += 6;
        line("-  KAFKA.namespace(\"production\").replicas(3).storage(\"200Gi\")", "#ffebe9", "#82071e");
        line("+  KAFKA.namespace(\"production\").replicas(5).storage(\"200Gi\")", "#dafbe1", "#116329");
        y += 44;
        mark("#1a7f37", "M-4,0 L-1,3 L4,-3");
        text(52, "build", "font-size='14' font-weight='600'", "#1f2328");
        y += 26;
        mark("#cf222e", "M-3,-3 L3,3 M3,-3 L-3,3");
        text(52, "plan", "font-size='14' font-weight='600'", "#1f2328");
        text(92, "this change puts data at risk", "font-size='14'", "#59636e");
        y += 14;
        box(28, WIDTH - 56, plan.size() * LINE + 18, "#fff8f8");
        y += 4;
        for (int i = 0; i < plan.size(); i++) {
            y += LINE;
            code(40, plan.get(i), plan.get(i).startsWith("  At risk") ? "#cf222e" : "#1f2328");
        }
        int height = y + 34;
        return "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' width='%d' height='%d' role='img'>\n"
                        .formatted(WIDTH, height, WIDTH, height)
                + "<title>plan stops a pull request</title>\n"
                + "<rect x='1' y='1' width='%d' height='%d' rx='10' fill='#ffffff' stroke='#d1d9e0'/>\n"
                        .formatted(WIDTH - 2, height - 2)
                + shapes + "</svg>\n";
    }

    /** The plan without its totals. */
    private static List<String> plan() {
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace("production").storage("200Gi");
        Change change = Changes.between(
                Snapshot.ofFiles("main", kafka.replicas(3).manifests().files()),
                Snapshot.ofFiles("branch", kafka.replicas(5).manifests().files()));
        String text = new PlanText(Reports.of(change), false).forPlan("");
        return text.substring(0, text.indexOf("\nPlan: ")).lines().toList();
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
