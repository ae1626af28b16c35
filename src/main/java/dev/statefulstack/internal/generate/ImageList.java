package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.generate.options.CallSite;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Registries;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives each image the name under which it is pulled: the environment's list replaces and pins it, and then its registry is mirrored. A pin
 * can also have the mirrored name, which {@code statefulstack images} prints.
 */
public final class ImageList {
    /** Has one setting for each line, so that a finding quotes its line. */
    public static final Option<String> OPTION = Option.of("images");

    private final List<ImageLine> lines = new ArrayList<>();
    private final Set<ImageLine> matched = new HashSet<>();
    private final Registries registries;

    public ImageList(Settings settings) {
        registries = settings.registries();
        for (String text : settings.options().values(OPTION)) {
            ImageLine line = ImageLine.parse(text);
            if (line != null) {
                lines.add(line);
            }
        }
    }

    /** Returns the options with the list's lines, except comments and empty lines. */
    public static Options addTo(Options options, @Nullable String list, CallSite call) {
        if (list == null) {
            return options.add(OPTION, null, call, list);
        }
        Options all = options;
        // Files.readString keeps a byte order mark, and a list may be joined from several files.
        for (String line : list.replace("\uFEFF", "").lines().toList()) {
            String text = line.split("#", 2)[0].strip();
            all = text.isEmpty() ? all : all.add(OPTION, text, call, text);
        }
        return all;
    }

    /** Returns whether every image keeps its name. */
    public boolean isEmpty() {
        return lines.isEmpty() && registries.isEmpty();
    }

    /** Returns whether the list pins images, and does not only replace them. */
    public boolean hasPins() {
        return lines.stream().anyMatch(line -> line.target() == null);
    }

    /** Returns the image's name before it is mirrored, with the digest that is pulled. */
    public String upstream(String image) {
        String listed = listed(image);
        String pulled = pulled(image);
        return listed.contains("@") || !pulled.contains("@") ? listed : listed + pulled.substring(pulled.indexOf('@'));
    }

    /** Returns the image's name in the manifests. */
    public String pulled(String image) {
        return rewrite(registries.mirrored(listed(image)), true);
    }

    private String listed(String image) {
        return rewrite(rewrite(image, false), true);
    }

    /** Returns the lines that have matched an image so far. */
    public Set<ImageLine> matched() {
        return matched;
    }

    /** Applies the last pin, or the last replacement, that matches. */
    private String rewrite(String name, boolean pins) {
        ImageReference image = ImageReference.parse(name);
        String result = name;
        for (ImageLine line : lines) {
            if (image != null && (line.target() == null) == pins && line.matches(image)) {
                matched.add(line);
                result = line.applyTo(image).text();
            }
        }
        return result;
    }
}
