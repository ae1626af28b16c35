package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;

/**
 * The listeners of the REST API, through which workers also call each other. In both phases they have two, so that a rolling update can change the one that they advertise.
 */
public record ConnectSecurityMode(
        boolean acceptsHttp, boolean acceptsHttps, boolean advertisesHttps, boolean hasClients) {
    public static final int HTTP = 8083;
    static final int HTTPS = 8443;

    static ConnectSecurityMode of(Settings settings) {
        SecureState state = settings.security().state();
        return new ConnectSecurityMode(
                state != SecureState.SECURE,
                state != SecureState.NONE,
                state == SecureState.SWITCH || state == SecureState.SECURE,
                settings.clientsSetting() != null || settings.anywhereSetting() != null);
    }

    /** Each port is named after its scheme. Whoever reaches one can read the workers' Secrets, so none is open by default. */
    List<Port> ports() {
        List<Port> ports = new ArrayList<>();
        if (acceptsHttp) {
            ports.add(new Port("http", HTTP, hasClients ? Port.Role.CLIENT : Port.Role.PEER, "http"));
        }
        if (acceptsHttps) {
            ports.add(new Port("https", HTTPS, Port.Role.PEER, "https"));
        }
        return ports;
    }

    Port advertised() {
        return ports().get(acceptsHttp && advertisesHttps ? 1 : 0);
    }
}
