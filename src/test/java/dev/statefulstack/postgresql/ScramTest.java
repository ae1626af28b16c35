package dev.statefulstack.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.script.Processes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verifiers are those that PostgreSQL 18 has computed for these passwords, which are Python literals. */
class ScramTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            plain | SCRAM-SHA-256$2:hbqjdMszY2Aiu0Er5lDWNw==$oum/Lo7mnDxoKG0MRK4THCIOhfoMkYdIHnZmwGf2HJ0=:YYw4LLi603MOHxfChsDumqnS7yulY+053kLHovUWka4=
            caf\\xe9 | SCRAM-SHA-256$2:EJOAwSxSz/RvOhUCnwtKHQ==$Rg7rWZcuhWR44eRYLdSzKOBQaQPYShIZERJWwSqpz4o=:mZv3R47Y0QWsvpB5hrzejuwTjCmZuyIFF8X5GVTJbU4=
            cafe\\u0301 | SCRAM-SHA-256$2:EkSJYvnP8IuKgpJbTWythQ==$ID5KB1somOyKGqyL3NfupHqd5xkLQKkBAT7cg8fG7SQ=:BMV83r7Ts+aQ6BaKTpKzm/Q0q1fkWY4l1doprTk+UHo=
            \\u2168\\xad\\xa0x | SCRAM-SHA-256$2:ijFYI3a30Ogp8h7btefmSg==$NjKMseBcTpNe8U8nGBqaTc90ZxXezd7kS319a2fEhyM=:Joe41h1PD3S4BXRiOSKVQUVY/YeMT8HnAbXbVt0wWJ8=
            \\xad | SCRAM-SHA-256$2:gXHSdZpfUUUAzOSU+gOe4Q==$tzaPtyPQPM4K0QoYD+F2Qz/xVArybpORufVXsTYDay0=:J5DBJOVNvZmUlaX56eNjlTxkdiL28sbGkaHTaBRT5fc=
            \\xaa\\x07 | SCRAM-SHA-256$2:XY5dnXqN6NEkVMF4spG7qg==$RS1F2CmMAmnMPMrcZcRfzgYD2oHX1UlQs4rb//RaGIY=:mHfL408lGaFix6UX5sdgTwuEoZtq4+OatqZjcuC6Njc=
            \\u0627\\u2168 | SCRAM-SHA-256$2:sUP5p/RSwzQWXKpk8TDEcw==$DjwUk2xiH5JuledeHAaUpWF6iZxQThW6D6FE5p8zB+c=:s/WjiOyqDR3NjNYfpvIKbmdulKVoNcA4e9uHHsXbjms=
            \\u0627\\xad\\u0628 | SCRAM-SHA-256$2:eW2sAm6/SwxbjdbDZH4pGQ==$TG6EqfCIsro61TPWqwSeDs1pREg6uQsZvRWIo0wtQ4A=:w26RlM2FNERr7KEAFqamIFa8dXBYxgCzWEMQKqMhe/4=
            \\xaa\\U0001f600 | SCRAM-SHA-256$2:c4szLgzQGQn2+qK1z38vPw==$pWPp+upNoT6HvkuqO9h0yGcRrH+tVA5AhZudkOCg5gw=:O98wIRtQWf+ic6IZYpML0Tlc0Unay6fjsS/PO4MEiRM=
            a\\u200bb | SCRAM-SHA-256$2:4CZvK7WCBojG2Gf+Ny8QlA==$e0e/Ly0iGvWZCUblZ9/jH/D5zh9OH1FRotiOyaudrM8=:HYb4InJFxhgg1srOcVvAqz0uk9pzV9ouwxwXLtDVnCI=
            """)
    void aVerifierIsThatOfTheServer(String password, String verifier) throws Exception {
        String program = "import scram; print(scram.matches('%1$s', '%2$s'), scram.matches('%1$s', 'other'))"
                .formatted(verifier, password);
        ProcessBuilder python = new ProcessBuilder("env", "-C", "templates/postgresql", "python3", "-B", "-c", program);

        assertThat(Processes.output(python)).isEqualTo("True False\n");
    }
}
