package dev.statefulstack.internal.manifest;

/** Classifies the kubelet's reasons for a container that waits. */
public final class WaitingReasons {
    private WaitingReasons() {}

    public static boolean isFailedPull(String reason) {
        return reason.matches(
                "ErrImagePull|ImagePullBackOff|ErrImageNeverPull|InvalidImageName|RegistryUnavailable|SignatureValidationFailed");
    }

    /** These follow a successful pull, as in an image without the container's command. */
    public static boolean isFailedStart(String reason) {
        return reason.matches("CreateContainerConfigError|CreateContainerError|RunContainerError");
    }

    public static boolean isCrashLoop(String reason) {
        return reason.equals("CrashLoopBackOff");
    }

    /** Whether the container does more than wait for its turn. */
    public static boolean isFailure(String reason) {
        return isFailedPull(reason) || isFailedStart(reason) || isCrashLoop(reason);
    }
}
