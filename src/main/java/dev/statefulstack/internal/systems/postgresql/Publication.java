package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.text.values.Sha256;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The tables of one database whose changes a login captures. */
public record Publication(String login, String database, List<String> tables) {
    public static final Option<Publication> OPTION = Option.of("captures");

    /** The Job's input: a line for each publication, which begins with its name. */
    public static final String FILE = "captures";

    /** Returns the name of the publication, its slot and its schema. */
    public String name() {
        String name = "capture_" + login + "_" + database;
        if (name.matches("[a-z0-9_]{1,63}")) {
            return name;
        }
        // A slot's name has no other characters.
        String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
        return plain.substring(0, Math.min(54, plain.length())) + "_"
                + HexFormat.of().formatHex(Sha256.of(name), 0, 4);
    }

    /** Returns a server's publications, with the tables of all calls. */
    public static List<Publication> in(Options server) {
        Map<List<String>, Set<String>> tables = new HashMap<>();
        for (Publication each : server.values(OPTION)) {
            tables.computeIfAbsent(List.of(each.login, each.database), first -> new TreeSet<>())
                    .addAll(each.tables);
        }
        return tables.entrySet().stream()
                .map(each -> new Publication(each.getKey().get(0), each.getKey().get(1), List.copyOf(each.getValue())))
                .sorted(Comparator.comparing(Publication::name))
                .toList();
    }

    String line() {
        return String.join(" ", name(), database, login + ":owner", String.join(",", tables)) + "\n";
    }
}
