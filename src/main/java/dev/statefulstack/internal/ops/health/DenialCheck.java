package dev.statefulstack.internal.ops.health;

import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a member records {@link Denial}s, and how to read them.
 *
 * @param program a read-only command in the server's container; empty for that container's log
 * @param entry finds one record
 * @param reader returns null for a record that is old, or that needs no grant
 */
public record DenialCheck(List<String> program, Pattern entry, Function<MatchResult, @Nullable Denial> reader) {
    public static DenialCheck inLog(String entry, Function<MatchResult, @Nullable Denial> reader) {
        return new DenialCheck(List.of(), Pattern.compile(entry), reader);
    }

    public List<Denial> read(String output) {
        return entry.matcher(output)
                .results()
                .flatMap(match -> Stream.ofNullable(reader.apply(match)))
                .distinct()
                .toList();
    }
}
