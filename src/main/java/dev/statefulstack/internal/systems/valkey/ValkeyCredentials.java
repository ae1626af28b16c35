package dev.statefulstack.internal.systems.valkey;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.Credential.Format;
import dev.statefulstack.internal.manifest.credential.Credential.Read;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The password and the certificates that servers, replicas and Sentinels have in common. */
final class ValkeyCredentials {
    private static final String VARIABLES = "REDISCLI_AUTH|(REDIS|VALKEY)_((MASTER|PRIMARY)_)?PASSWORD";

    private static final Pattern ARGUMENT =
            Pattern.compile("(?:requirepass|masterauth|primaryauth)[\\s\"']+\\$[({]?(\\w+)");

    private static final Version RELOADS_CERTIFICATES = Version.of(9, 1, 0);

    private ValkeyCredentials() {}

    static List<Credential> of(MapNode container) {
        StringJoiner words = new StringJoiner(" ");
        Nodes.commandLine(container).forEach(words::add);
        StringJoiner variables = new StringJoiner("|").add(VARIABLES);
        Matcher arguments = ARGUMENT.matcher(words.toString());
        while (arguments.find()) {
            variables.add(arguments.group(1));
        }
        Read read = reloads(container) ? Read.RELOAD : Read.START;
        String how = "servers reload it within an hour";
        List<String> certificate = files(container, "--tls-cert-file", "/tls.crt");
        certificate.addAll(files(container, "--tls-key-file", "/tls.key"));
        Credential password = Credential.of("password", Read.START)
                .variables(variables.toString())
                .generated(Format.PASSWORD)
                .shared();
        Credential served = Credential.of("certificate", read)
                .files(certificate)
                .how(how)
                .certificateFor(ValkeyOptions::certificateNames);
        boolean isSecure = Nodes.maps(container, "volumeMounts").stream()
                .anyMatch(mount -> Nodes.text(mount, "mountPath").equals(ValkeyUsers.ADMIN_FOLDER));
        // With the script, Sentinels restart by themselves over minutes. A rolling update is faster.
        boolean reloadsSoon = isSecure && read == Read.RELOAD && !ValkeyFiles.isMounted(container, ValkeyFiles.RELOAD);
        return List.of(
                isSecure ? password.acceptingSpare() : password,
                reloadsSoon ? served.reloadedWithin(2 * ValkeyFiles.RELOAD_SECONDS) : served,
                Credential.of("CA", read)
                        .files(files(container, "--tls-ca-cert-file", ValkeyFiles.CA_FILE))
                        .how(how)
                        .membersCa());
    }

    /** Stacks set {@code tls-auto-reload-interval} if the server supports it. Secure ones have a script otherwise. */
    private static boolean reloads(MapNode container) {
        if (ValkeyFiles.isMounted(container, ValkeyFiles.RELOAD)) {
            return true;
        }
        ImageReference image = Workload.image(container);
        Version version = image == null || !image.lastSegment().equals("valkey") ? null : image.version();
        return version != null
                && version.isAtLeast(RELOADS_CERTIFICATES)
                && Nodes.argument(container, "--tls-cert-file") == null;
    }

    /** The file that the argument names, or else the paths at which a stack mounts it. */
    private static List<String> files(MapNode container, String argument, String ofStack) {
        Nodes.Argument given = Nodes.argument(container, argument);
        return new ArrayList<>(
                given == null
                        ? List.of(ValkeyFiles.tls("valkey") + ofStack, ValkeyFiles.tls("redis") + ofStack)
                        : List.of(given.value()));
    }
}
