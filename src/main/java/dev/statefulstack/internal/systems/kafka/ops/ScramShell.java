package dev.statefulstack.internal.systems.kafka.ops;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.Listener;
import dev.statefulstack.internal.systems.kafka.ListenerAddress;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Kafka's tools as a login, which connects to the clients' listener with SCRAM. {@code kafka/shell.sh} reads the variables. */
final class ScramShell {
    private ScramShell() {}

    static LoginShell of(KafkaServer broker, String pod, ClientShell tools, Account account) {
        if (account.hasCertificate()) {
            throw new UnusableInputException("--login: " + account.login()
                    + " has a certificate, and the tools in the pod take only a password"
                    + "\n  fix: name a login with a password, or leave out --login");
        }
        // During the phases, both listeners are open.
        ListenerAddress listener = Stream.of(Listener.SECURE, Listener.CLIENT)
                .flatMap(name ->
                        broker.advertised().stream().filter(each -> each.name().equals(name)))
                .filter(each -> broker.protocol(each.name()).startsWith("SASL"))
                .findFirst()
                .orElseThrow(() -> new UnusableInputException("--login: " + pod + " has no listener for logins"
                        + "\n  fix: call .secure(), or leave out --login"));
        String ca = Listener.TLS + listener.name().toLowerCase(Locale.ROOT) + "/ca.crt";
        String address = listener.host().replace("$(POD_NAME)", pod) + ":" + listener.port();
        String jaas = "org.apache.kafka.common.security.scram.ScramLoginModule required username="
                + inJaas(account.user()) + " password=" + inJaas(account.proof()) + ";";
        return LoginShell.inPod(tools)
                .with("LOGIN_SERVER", address)
                .with("LOGIN_PROTOCOL", broker.protocol(listener.name()))
                .with("LOGIN_CA", ca)
                .with("LOGIN_JAAS", inProperties(jaas));
    }

    private static String inJaas(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** Escapes a value for a properties file, which the tools read as Latin-1. */
    private static String inProperties(String text) {
        return text.chars()
                .mapToObj(c -> c == '\\' || c > '~' ? String.format(Locale.ROOT, "\\u%04x", c) : Character.toString(c))
                .collect(Collectors.joining());
    }
}
