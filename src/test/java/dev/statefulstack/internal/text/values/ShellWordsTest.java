package dev.statefulstack.internal.text.values;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellWordsTest {
    private static final String CHARACTERS = "''\"\\$`!*?[]{}()<>|&;#~%^+ \t\r\n._-/:=@,a0é";

    @Test
    void shReadsEachWordBack(@TempDir Path folder) throws IOException, InterruptedException {
        List<String> strings = new ArrayList<>(List.of("", "$(echo a)", "`echo a`", "$HOME", "{a,b}", "'\\''"));
        CHARACTERS.chars().forEach(each -> strings.add(Character.toString(each)));
        Random random = new Random(110);
        for (int i = 0; i < 500; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(1 + random.nextInt(8), 0, CHARACTERS.length())
                    .forEach(index -> text.append(CHARACTERS.charAt(index)));
            strings.add(text.toString());
        }
        StringBuilder script = new StringBuilder();
        StringBuilder expected = new StringBuilder();
        for (String text : strings) {
            script.append("printf '<%s>\\n' " + ShellWords.quote(text) + " " + ShellWords.quoteIfNeeded(text) + "\n");
            expected.append(("<" + text + ">\n").repeat(2));
        }
        Files.writeString(folder.resolve("words.sh"), script);

        assertThat(Processes.output(new ProcessBuilder("sh", "words.sh").directory(folder.toFile())))
                .isEqualTo(expected.toString());
    }

    @Test
    void theBytesThatJournalsSignStayTheSame() {
        assertThat(ShellWords.quoteIfNeeded("aZ0._-/:=@,")).isEqualTo("aZ0._-/:=@,");
        assertThat(ShellWords.quoteIfNeeded("a+b")).isEqualTo("'a+b'");
        assertThat(ShellWords.quoteIfNeeded("it's")).isEqualTo("'it'\\''s'");
        assertThat(ShellWords.quote("a")).isEqualTo("'a'");
    }
}
