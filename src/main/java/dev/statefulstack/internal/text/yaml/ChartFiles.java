package dev.statefulstack.internal.text.yaml;

/** The files of the layout {@code helm}. The manifests are plain YAML, so readers only have to skip the chart around them. */
public final class ChartFiles {
    /** The chart's metadata. No stack's file has this name, which has a capital letter. */
    public static final String CHART = "Chart.yaml";

    /** The only template. */
    public static final String TEMPLATE = "templates/manifests.yaml";

    /** The folder of the manifests. */
    public static final String MANIFESTS = "files";

    /** The start of {@link #CHART} and {@link #TEMPLATE}. */
    public static final String HEADING = SplitFiles.HEADING + "the manifests in " + MANIFESTS + "/.";

    private ChartFiles() {}

    /** Whether it is the {@link #CHART} or the {@link #TEMPLATE} of a generated chart. */
    public static boolean isWrapper(Source file) {
        return SplitFiles.startsWith(file.bytes(), HEADING);
    }
}
