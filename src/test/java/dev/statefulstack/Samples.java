package dev.statefulstack;

/** Selects how many cases a sampling test tries: few in {@code mvn verify}, and many in CI or with {@code -Dsamples=large}. */
public final class Samples {

    private Samples() {}

    public static int size(int small, int large) {
        return "large".equals(System.getProperty("samples")) ? large : small;
    }
}
