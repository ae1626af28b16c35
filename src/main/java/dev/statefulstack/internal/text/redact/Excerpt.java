package dev.statefulstack.internal.text.redact;

/** Makes one line of text from outside. It redacts first, because a secret is not recognizable once it is cut or its lines are joined. */
public final class Excerpt {
    private Excerpt() {}

    public static String of(String text) {
        return Redactor.text(text).strip().replaceAll("\\s+", " ");
    }

    public static String of(String text, int maxLength) {
        String line = of(text);
        return line.length() > maxLength ? line.substring(0, maxLength) + "..." : line;
    }
}
