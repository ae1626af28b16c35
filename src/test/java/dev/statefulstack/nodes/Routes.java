package dev.statefulstack.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Drops packets in the router of the test's own cluster. A route is the selector of an {@code ip rule}. */
final class Routes {
    private Routes() {}

    /** Returns both directions between each address of one side and each of the other. */
    static List<String> between(List<String> one, List<String> other) {
        List<String> routes = new ArrayList<>();
        for (String here : one) {
            for (String there : other) {
                routes.addAll(List.of("from " + here + " to " + there, "from " + there + " to " + here));
            }
        }
        return routes;
    }

    /** Returns the route of the API server's answers. The way to it is local, which no rule can block. */
    static String fromApiServer(String pod) {
        return "from 10.200.0.100 to " + pod;
    }

    static void without(Scenario scenario, List<String> routes, Runnable meanwhile) {
        String add = routes.stream()
                .map(route -> "ip rule add " + route + " blackhole\n")
                .collect(Collectors.joining());
        scenario.type(add);
        try {
            meanwhile.run();
        } finally {
            scenario.type(add.replace(" add ", " del "));
        }
    }
}
