package dev.statefulstack.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A repository with the real runner and its own cache. Scripts replace Maven, Java and the tests. */
final class Checkout {
    private static final String PRELUDE = """
            set -e
            export TOP=$PWD JAVA_HOME=$PWD XDG_CACHE_HOME=$PWD/cache PATH=$PWD/bin:$PATH
            commit() { git add -A; git -c user.name=a -c user.email=a@example.com commit -qm a --allow-empty; }
            change() { mkdir -p "$(dirname "$1")"; echo "# $RANDOM" >>"$1"; commit; }
            tests() { bash src/release/tests.sh "$@"; }
            await() { for _ in {1..1200}; do if "$@"; then return; fi; sleep 0.1; done; exit 99; }
            export -f await
            cd checkout
            """;
    private static final String MAVEN = """
            #!/bin/bash
            case $* in
              *--version) echo 'Maven home: /maven' ;;
              *build-classpath*) echo /m2/org/junit/platform/junit-platform-launcher/a.jar >target/class-path ;;
              *test-compile) mkdir target/classes; git ls-tree HEAD templates >target/classes/A.class ;;
              *assembly*) touch target/statefulstack-1-bin.tar.gz ;;
              *) echo "mvn $*"; exit "${MAVEN_EXIT-0}" ;;
            esac
            """;

    /** A test's body is the environment variable with its method's name. */
    private static final String JAVA = """
            #!/bin/bash
            [[ $* != *.ReleaseTests ]] || exec cat src/test/java/list
            for word; do [[ $word != -Dnodes.record=* ]] || record=${word#*=}; done
            method=${*: -2:1} outcome=passed
            stage() { echo "T#t,$method,$1,$2,9,$3,15,0,7,0,0,-,2.5,${4--},-" | tr , '\\t' >>"$record/stages.tsv"; }
            echo "$*" >"$TOP/$method.arguments"
            eval "${!method}"
            echo "$outcome" >"${*: -1}"
            """;

    private final Path top;

    Checkout(Path top) throws Exception {
        this.top = top;
        write("../bin/mvn", MAVEN);
        write("../bin/java", JAVA);
        write(".gitignore", "target\n");
        write("src/nodes/cluster.sh", "");
        write("src/test/java/list", """
                EtcdNodesTest#etcd\trelease\tetcd
                LoadedNodesTest#valkey\trelease\tvalkey
                RareTest#simulator\textended\tsimulator
                """);
        write("src/test/java/nodes/Harness.java", "");
        run(0, """
                chmod +x ../bin/*
                cp -R "$PROJECT"/src/{doc,release} src
                rm src/release/{results,stages}.tsv
                git init -q; commit
                """);
    }

    void write(String file, String text) throws IOException {
        Path path = top.resolve("checkout").resolve(file).normalize();
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    String read(String file) throws IOException {
        return Files.readString(top.resolve("checkout").resolve(file));
    }

    /** Runs a script with the functions of {@link #PRELUDE}, and returns its output. */
    String run(int exitCode, String script) throws Exception {
        var builder = new ProcessBuilder("bash", "-c", PRELUDE + script);
        builder.environment().put("PROJECT", Path.of("").toAbsolutePath().toString());
        Process shell =
                builder.directory(top.toFile()).redirectErrorStream(true).start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
