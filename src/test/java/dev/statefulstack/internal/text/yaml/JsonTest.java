package dev.statefulstack.internal.text.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTest {
    /** Other bytes would change the hashes of ConfigMaps, and restart pods. */
    @Test
    void theLayoutAndTheEscapesAreFrozen() {
        String text = "\"\\/\n\r\t\b\f\0\u001b\u007f\u0085é\u2028\u2029😀";

        assertThat(Json.write(Json.object(
                        "a\b", text, "b", Arrays.asList(1, 2.5, true, null, List.of()), "c", Map.of("d", Map.of()))))
                .isEqualTo("""
                        {
                          "a\\u0008": "\\"\\\\/\\n\\r\\t\\u0008\\u000c\\u0000\\u001b\\u007f\205é\\u2028\\u2029\\ud83d\\ude00",
                          "b": [
                            1,
                            2.5,
                            true,
                            null,
                            []
                          ],
                          "c": {
                            "d": {}
                          }
                        }
                        """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunter2", "NaN", "+1", "0x1F", "1 // why", "[1}", "[1", "\"a\nb\""})
    void aFaultNamesNoValueAndNoOptionOfJackson(String value) {
        assertThat(StrictJson.scan("{\"password\": " + value).problem())
                .startsWith("line 1, column ")
                .doesNotContain("hunter", "Feature", "Source");
    }

    @Test
    void hostileNestingIsAFault() {
        assertThat(StrictJson.scan("{\"a\": " + "[".repeat(100_000)).problem()).contains("nested too deeply");
    }

    @Test
    void keysAreDecoded() {
        assertThat(StrictJson.scan("{\"users\": [{\"pass\\u0077ord\": 1}]}").keys())
                .containsExactly("users", "password");
    }
}
