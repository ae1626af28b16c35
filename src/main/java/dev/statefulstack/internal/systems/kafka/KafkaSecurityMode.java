package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.SecureState;
import org.jspecify.annotations.Nullable;

/**
 * Which listeners Kafka has in each state of {@code secure}, and who authorizes their clients.
 *
 * @param active the listeners that members and applications use
 * @param standby the listeners that are open besides them; null if there are none
 */
public record KafkaSecurityMode(Listeners active, @Nullable Listeners standby, Acls acls) {
    /** A set of listeners for clients, brokers and controllers. The two sets have different names and ports, so both can be open. */
    enum Listeners {
        /** CLIENT, INTERNAL and CONTROLLER, with the TLS and SASL of the stack's other options. */
        BASIC,

        /** SECURE with TLS and SCRAM, and MEMBERS and QUORUM with the members' certificate. */
        SECURE
    }

    enum Acls {
        /** The stack sets no authorizer, and has no administrator. The user may configure both. */
        UNMANAGED,

        /** The stack sets the authorizer, and the users of the basic listeners keep their names and permissions. */
        KEEPING_FORMER_USERS,

        ENFORCED
    }

    public static KafkaSecurityMode of(SecureState state) {
        return switch (state) {
            case NONE -> new KafkaSecurityMode(Listeners.BASIC, null, Acls.UNMANAGED);
            case PREPARE -> new KafkaSecurityMode(Listeners.BASIC, Listeners.SECURE, Acls.KEEPING_FORMER_USERS);
            case SWITCH -> new KafkaSecurityMode(Listeners.SECURE, Listeners.BASIC, Acls.KEEPING_FORMER_USERS);
            case SECURE -> new KafkaSecurityMode(Listeners.SECURE, null, Acls.ENFORCED);
        };
    }

    static KafkaSecurityMode of(Settings settings) {
        return of(settings.security().state());
    }

    public boolean hasBasicListeners() {
        return active == Listeners.BASIC || standby == Listeners.BASIC;
    }

    boolean hasSecureListeners() {
        return active == Listeners.SECURE || standby == Listeners.SECURE;
    }

    /** Returns whether the stack sets the authorizer, and has an administrator. */
    boolean managesAcls() {
        return acls != Acls.UNMANAGED;
    }

    boolean keepsFormerUsers() {
        return acls == Acls.KEEPING_FORMER_USERS;
    }
}
