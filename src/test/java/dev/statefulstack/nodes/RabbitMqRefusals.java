package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.Refusals.Attempt.NO_PASSWORD;
import static dev.statefulstack.nodes.Refusals.Attempt.OTHER_USER;

import dev.statefulstack.internal.model.BootstrapGate;

/** The {@link Refusals} of the secure stack {@code rabbitmq}, whose login {@code mailer} may consume from the login {@code orders}. */
final class RabbitMqRefusals {
    static final String HOST = "rabbitmq.production.svc.cluster.local";

    private static final int AMQPS = 5671;
    private static final int MANAGEMENT = 15671;
    private static final int DISTRIBUTION = 25672;
    private static final String IN_NODE = "kubectl -n production exec rabbitmq-1 -c rabbitmq -- ";

    private final Scenario scenario;
    private final Client client;

    RabbitMqRefusals(Scenario scenario, Client client) {
        this.scenario = scenario;
        this.client = client;
    }

    private String credentials(String login) {
        return login + ":" + scenario.secret("rabbitmq-login-" + login, "password");
    }

    String uri(String login, String vhost) {
        return "amqps://" + credentials(login) + "@" + HOST + "/" + vhost;
    }

    void check() {
        String orders = uri("orders", "orders");
        String mailer = uri("mailer", "mailer");
        String consumer = uri("mailer", "orders");
        String admin = overview("admin:" + scenario.secret("rabbitmq", "password"));
        Runnable declare = () -> client.ask("declare", orders, "orders");
        // A stream replicates on connections of its own, and confirms only what a replica has.
        scenario.type(IN_NODE + """
                rabbitmqctl eval '{new, _} = rabbit_amqqueue:declare(rabbit_misc:r(<<"mailer">>, queue, <<"events">>), true, false,
                  [{<<"x-queue-type">>, longstr, <<"stream">>}], none, <<"mailer">>), ok.'
                """);
        client.insist("declare", orders, "markers");
        client.insist("write", orders, "markers", "first");
        new Refusals(scenario, "rabbitmq")
                .clients(AMQPS, MANAGEMENT)
                .members(DISTRIBUTION)
                .plain(4369, 15692)
                .unused(35672, BootstrapGate.PORT.number())
                .refuses(
                        NO_PASSWORD,
                        AMQPS,
                        declare,
                        () -> client.ask("declare", "amqps://" + HOST + "/orders", "orders"),
                        "ACCESS_REFUSED")
                .refuses(
                        OTHER_USER,
                        AMQPS,
                        declare,
                        () -> client.ask("declare", uri("orders", "mailer"), "own"),
                        "NOT_ALLOWED")
                .refuses(
                        OTHER_USER,
                        AMQPS,
                        () -> client.ask("read", consumer, "markers", "first"),
                        () -> client.ask("write", consumer, "markers", "second"),
                        "ACCESS_REFUSED")
                .refuses(NO_PASSWORD, MANAGEMENT, admin, overview("admin:"), " 401 ")
                .refuses(OTHER_USER, MANAGEMENT, admin, overview(credentials("orders")), " 40[13] ")
                .encrypts(
                        marker -> {
                            client.ask("write", orders, "markers", marker);
                            client.ask("write", mailer, "events", marker);
                        },
                        AMQPS,
                        DISTRIBUTION)
                .check();
    }

    /** The image has no HTTP client. */
    private static String overview(String credentials) {
        return """
                status=$(printf 'GET /api/overview HTTP/1.0\\r\\nAuthorization: Basic %%s\\r\\n\\r\\n' "$(printf %%s '%s' | base64 -w 0)" |
                  %s openssl s_client -quiet -connect 127.0.0.1:15671 2>/dev/null | grep -a '^HTTP/' || true)
                echo "$status"; [[ $status == *' 200 '* ]]
                """.formatted(credentials, IN_NODE.replace("exec", "exec -i"));
    }
}
