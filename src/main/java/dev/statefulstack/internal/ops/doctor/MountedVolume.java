package dev.statefulstack.internal.ops.doctor;

/**
 * A volume in a container.
 *
 * @param claim the PVC's name; empty for other volumes
 */
record MountedVolume(String path, String claim) {
    boolean isNamedIn(String line) {
        int at = line.indexOf(path);
        while (at >= 0) {
            int end = at + path.length();
            if ((at == 0 || !isInName(line.charAt(at - 1))) && (end == line.length() || !isInName(line.charAt(end)))) {
                return true;
            }
            at = line.indexOf(path, at + 1);
        }
        return false;
    }

    private static boolean isInName(char c) {
        return Character.isLetterOrDigit(c) || c == '-' || c == '_';
    }
}
