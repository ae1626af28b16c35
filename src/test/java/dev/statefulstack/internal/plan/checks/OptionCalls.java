package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.OptionSummaryTest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The calls of {@code change/options.txt}, which has a valid one for each public option, for tests that combine them. */
public final class OptionCalls {
    /** A row that ends with one marked call. */
    private static final Pattern ROW =
            Pattern.compile("(Environment\\.only\\(etcd\\)|[a-z]+)([^<]*)<(\\.(\\w+)\\((?:(?!\\)\\.)[^>])*\\))>");

    private static final Pattern ROW_OF_CONNECT = Pattern.compile("Environment\\.only\\(kafka, (connect.*>)\\)");

    /**
     * One call of an option.
     *
     * @param receiver the variable that the row starts with
     * @param prerequisites the calls that this one needs
     */
    public record Call(String receiver, String prerequisites, String text, String method) {}

    private final List<Call> calls = new ArrayList<>();
    private final Map<String, Object> variables = new HashMap<>();

    public OptionCalls() throws IOException {
        List<OptionSummaryTest.Row> rows = OptionSummaryTest.rows();
        variables.putAll(rows.getFirst().variables());
        for (OptionSummaryTest.Row row : rows) {
            Matcher connect = ROW_OF_CONNECT.matcher(row.source());
            String source = connect.matches() ? connect.group(1) : row.source();
            Matcher call = ROW.matcher(source.replaceFirst("^acls", "kafka.secure().topic('orders', 3)"));
            if (call.matches()) {
                calls.add(new Call(call.group(1), call.group(2), call.group(3), call.group(4)));
            }
        }
    }

    public List<Call> all() {
        return calls;
    }

    /** Evaluates a chain that starts with one of the table's variables. */
    public Object value(String source) {
        return new CallChain(source, variables).value();
    }

    /** Makes calls, such as {@code .replicas(5)}, on a stack or an environment. */
    public Object apply(Object receiver, String chain) {
        variables.put("receiver", receiver);
        return value("receiver" + chain);
    }
}
