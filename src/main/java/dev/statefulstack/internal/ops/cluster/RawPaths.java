package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.change.UnusableInputException;
import org.jspecify.annotations.Nullable;

/**
 * Makes the paths for kubectl's {@code --raw}. The server's URL can have a path, as behind Rancher, and kubectl drops that from raw
 * requests before 1.34. Source: kubernetes/kubernetes pull request 131165.
 */
public final class RawPaths {
    private final Kube kube;
    private @Nullable String serverPath;

    public RawPaths(Kube kube) {
        this.kube = kube;
    }

    /**
     * Returns the option that reaches this path of the API server.
     *
     * @throws UnusableInputException if that is unknown
     */
    public String option(String path) {
        if (serverPath == null) {
            serverPath = readServerPath();
        }
        return "--raw=" + (serverPath.isEmpty() || addsPath(serverPath) ? "" : serverPath) + path;
    }

    private String readServerPath() {
        Kube.Result url =
                kube.call("", "", "config", "view", "--minify", "-o", "jsonpath={.clusters[0].cluster.server}");
        // In a pod, kubectl has no context, and uses the API server's Service.
        if (url.err().contains("current-context must exist")) {
            return "";
        }
        return new Read(url)
                .orThrow("the URL of its server")
                .text()
                .strip()
                .replaceFirst("^(\\w+://)?[^/]*", "")
                .replaceFirst("/+$", "");
    }

    /**
     * Tries it, because wrappers and distributions make kubectl's version unreliable. Either way the request stays below the server's
     * path: the rest of the proxy may be another cluster. The answer is not kept, since a proxy's passing error looks like a yes.
     */
    private boolean addsPath(String prefix) {
        Kube.Result version = kube.call("", "", "get", "--raw=" + prefix + "/version");
        if (version.isUnfinished() || version.isDisconnected() || version.err().contains("(InternalError)")) {
            throw new UnusableInputException("kubectl cannot read the server's version: " + version.problem());
        }
        return !version.out().contains("gitVersion");
    }
}
