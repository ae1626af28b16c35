package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.ops.health.FatalMessage;
import java.util.List;

/** Fatal log messages that any server can print. */
final class CommonFatalMessages {
    /** A server that keeps running never logs these. */
    static final List<FatalMessage> ALWAYS_FATAL = List.of(
            // the kernel; sigstore/helm-charts issue 376.
            new FatalMessage(
                    "exec format error",
                    "the image was built for a different CPU architecture than this node's. Use a multi-arch image, or"
                            + " select nodes with nodeSelector kubernetes.io/arch: amd64 (or arm64). A custom"
                            + " start script must begin with #!/bin/sh"),
            // the kernel; Alpine prints it without "already".
            new FatalMessage(
                    "Address already in use|Address in use",
                    "two processes bind the same port. All containers of a pod share their ports, and with"
                            + " hostNetwork: true the pod shares the node's ports. Change one of the"
                            + " ports, or remove hostNetwork"),
            // OpenJDK.
            new FatalMessage(
                    "OutOfMemoryError: Java heap space",
                    "the Java heap is too small. Raise it, and set the container's memory limit to about twice the heap:"
                            + " KAFKA_HEAP_OPTS, ES_JAVA_OPTS, OPENSEARCH_JAVA_OPTS, or MAX_HEAP_SIZE with"
                            + " HEAP_NEWSIZE for Cassandra"));

    /** Servers also log these for harmless problems, so they count only in the last error line. */
    static final List<FatalMessage> FATAL_IF_LAST = List.of(
            // the kernel.
            new FatalMessage(
                    "Permission denied",
                    "the server's user has no permission for the file or directory in the message. For a volume, set fsGroup in"
                            + " the pod's securityContext to the image's group. If the storage ignores fsGroup"
                            + " (hostPath, NFS), run chown in an init container as root"),
            // OpenJDK, and the net package of Go.
            new FatalMessage(
                    "UnknownHostException|no such host",
                    "DNS cannot resolve the name in the message. For a pod's DNS name, the StatefulSet's"
                            + " serviceName must be an existing headless Service (clusterIP: None) with"
                            + " publishNotReadyAddresses: true, and the name must contain the right namespace"));

    private CommonFatalMessages() {}
}
