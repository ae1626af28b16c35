package dev.statefulstack.internal.ops.health;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A client that connects as a login, and the secrets that it needs. They reach it without an argument or a named file.
 *
 * @param variables its environment variables
 * @param file what it reads at {@link #FILE}; empty for nothing
 * @param isLocal whether it runs on the user's machine, through a forwarded port. The variables may then be
 *     {@link Forwarding.Endpoint#URL} or {@link Forwarding#CA}
 */
public record LoginShell(ClientShell client, Map<String, String> variables, String file, boolean isLocal) {
    /** The descriptor of a file in memory, for clients that take credentials only from a file. */
    public static final int DESCRIPTOR = 9;

    public static final String FILE = "/dev/fd/" + DESCRIPTOR;

    /** Returns a client in the member's container, so far without secrets. */
    public static LoginShell inPod(ClientShell client) {
        return new LoginShell(client, Collections.emptyMap(), "", false);
    }

    /** Returns a client on the user's machine, for an image without a shell. */
    public static LoginShell local(ClientShell client) {
        return new LoginShell(client, Collections.emptyMap(), "", true);
    }

    public LoginShell with(String variable, String value) {
        Map<String, String> more = new TreeMap<>(variables);
        more.put(variable, value);
        return new LoginShell(client, more, file, isLocal);
    }

    public LoginShell withFile(String text) {
        return new LoginShell(client, variables, text, isLocal);
    }

    /** Leaves out the secrets. */
    @Override
    public String toString() {
        return client.toString();
    }
}
