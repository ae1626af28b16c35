package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.Credential.Format;
import dev.statefulstack.internal.manifest.credential.Credential.Read;
import java.util.List;

/** The cookie, the users and the certificate of RabbitMQ's nodes. */
final class RabbitMqCredentials {
    private static final String CHANGE_PASSWORD = "rabbitmqctl change_password \"${RABBITMQ_DEFAULT_USER:-guest}\"";

    static final List<Credential> ALL = List.of(
            // rabbitmq/rabbitmq-website docs/clustering.md.
            Credential.of("Erlang cookie", Read.START)
                    .variables("RABBITMQ_ERL(ANG)?_COOKIE")
                    .files(RabbitMq.COOKIE)
                    .generated(Format.PASSWORD)
                    .shared(),
            // rabbitmq/rabbitmq-server deps/rabbitmq_cli ChangePasswordCommand; RabbitMQ documentation: access control.
            initialPassword("RABBITMQ_DEFAULT_PASS").setBy("%s", "", "sh", "-c", CHANGE_PASSWORD),
            initialPassword("RABBITMQ_PASSWORD"),
            Credential.of("name of the default user", Read.STORED_IN_SERVER)
                    .variables("RABBITMQ_DEFAULT_USER")
                    .how(
                            "create the user first, with rabbitmqctl add_user, set_user_tags and set_permissions. The old user"
                                    + " stays until rabbitmqctl delete_user"),
            // rabbitmq/rabbitmq-website docs/definitions.md: an import at boot is documented to overwrite nothing.
            Credential.of("definitions file with the users", Read.STORED_IN_SERVER)
                    .files(RabbitMqOptions.DEFINITIONS_FOLDER + "/2-users.json")
                    .how(
                            "nodes import new users when they restart. Change the passwords of existing users with rabbitmqctl"
                                    + " change_password, and delete removed users with rabbitmqctl delete_user"),
            Credential.of("certificate", Read.RELOAD)
                    .files(RabbitMqOptions.TLS_FOLDER + "/tls.crt", RabbitMqOptions.TLS_FOLDER + "/tls.key")
                    .generated(Format.CERTIFICATE)
                    .how("nodes reload it without a restart")
                    // RabbitMQ documentation: TLS support, certificate and private key rotation.
                    .reloadedBy("rabbitmqctl", "eval", "ssl:clear_pem_cache()."));

    private RabbitMqCredentials() {}

    private static Credential initialPassword(String variable) {
        return Credential.initialPassword(
                        variable, "The command prompts for the new password.", "sh", "-c", CHANGE_PASSWORD)
                .generated(Format.PASSWORD);
    }
}
