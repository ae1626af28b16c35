package dev.statefulstack.internal.lint.settings;

import dev.statefulstack.internal.text.values.Texts;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The types of a server's settings, from {@code src/main/texts/settings/types}. A line has a name and a {@link ValueType},
 * then each version that changed the type, with the new one. Tabs separate them. {@code any} is a type that is not known.
 */
final class SettingTypes {
    private final List<String> versions = new ArrayList<>();
    private final Map<String, String> lines = new HashMap<>();

    /** @param versions those of the server's list of settings */
    SettingTypes(String list, List<Version> versions) {
        versions.forEach(version -> this.versions.add(version.text()));
        for (String line : Texts.of("settings/types/" + list + ".txt").split("\n", -1)) {
            int tab = line.indexOf('\t');
            if (tab > 0) {
                lines.put(line.substring(0, tab), line.substring(tab + 1));
            }
        }
    }

    /** The types that a setting has between two indexes of versions, oldest first; none where one of them is not known. */
    List<ValueType> of(String name, int from, int to) {
        String[] fields = lines.getOrDefault(name, "any").split("\t", -1);
        List<ValueType> types = new ArrayList<>();
        for (int i = 0; i < fields.length; i += 2) {
            int first = i == 0 ? 0 : versions.indexOf(fields[i - 1]);
            int next = i + 1 == fields.length ? versions.size() : versions.indexOf(fields[i + 1]);
            if (first <= to && next > from) {
                if (fields[i].equals("any")) {
                    return List.of();
                }
                types.add(new ValueType(fields[i]));
            }
        }
        return List.copyOf(types);
    }
}
