package dev.statefulstack.internal.cli.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

class ExitCallsTest {
    static final class Calls {
        static void end() {
            System.exit(0);
        }
    }

    static final class Refers {
        static final IntConsumer HALT = Runtime.getRuntime()::halt;
    }

    /** The same name in a class of the user's own. */
    static final class Harmless {
        static void exit(int code) {}

        static int call() {
            exit(0);
            return Runtime.getRuntime().availableProcessors();
        }
    }

    private static String in(Class<?> type) throws IOException {
        String file = type.getName().replaceAll(".*\\.", "") + ".class";
        try (InputStream bytes = type.getResourceAsStream(file)) {
            return ExitCalls.in(bytes.readAllBytes());
        }
    }

    @Test
    void aCallIsFound() throws IOException {
        assertThat(in(Calls.class)).isEqualTo("System.exit");
    }

    @Test
    void aMethodReferenceIsFound() throws IOException {
        assertThat(in(Refers.class)).isEqualTo("Runtime.halt");
    }

    @Test
    void methodsOfTheSameNameElsewhereAreHarmless() throws IOException {
        assertThat(in(Harmless.class)).isNull();
    }
}
