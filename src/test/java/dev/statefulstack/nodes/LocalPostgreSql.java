package dev.statefulstack.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A PostgreSQL from conda-forge on the loopback interface, with logical decoding and the database {@code orders}. */
final class LocalPostgreSql implements AutoCloseable {
    private static final Path HOME = Path.of(System.getProperty("java.io.tmpdir"), "statefulstack-postgresql-18");

    final String port = LocalKafka.freeAddress().split(":", -1)[1];

    private final LocalKafka runner;
    private final String data =
            HOME.resolveSibling("statefulstack-data-" + port).toString();

    /** @param runner keeps the programs' output */
    LocalPostgreSql(LocalKafka runner) throws IOException, InterruptedException {
        this.runner = runner;
        if (Files.notExists(HOME.resolve("bin/postgres"))) {
            runner.run(
                    "micromamba",
                    "create",
                    "--quiet",
                    "--yes",
                    "--always-copy",
                    "--prefix",
                    HOME.toString(),
                    "--channel",
                    "conda-forge",
                    "postgresql=18");
        }
        server("initdb", "--no-sync", "--auth=trust", "--username=postgres", "--encoding=UTF8", "--no-locale", data);
        server(
                "pg_ctl",
                "-D",
                data,
                "-l",
                data + "/log",
                "-o",
                "-h 127.0.0.1 -p " + port + " -k " + data + " -c wal_level=logical -c fsync=off",
                "start");
        psql("-d", "postgres", "-c", "CREATE DATABASE orders");
    }

    /** PostgreSQL refuses to run as root. */
    private void server(String program, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("env", "-C", "/"));
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
        }
        command.add(HOME + "/bin/" + program);
        command.addAll(List.of(arguments));
        runner.run(command.toArray(String[]::new));
    }

    String sql(String statements) throws IOException, InterruptedException {
        return psql("-c", statements);
    }

    String psql(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                HOME + "/bin/psql",
                "-XAtq",
                "-v",
                "ON_ERROR_STOP=1",
                "-h",
                "127.0.0.1",
                "-p",
                port,
                "-U",
                "postgres",
                "-d",
                "orders"));
        command.addAll(List.of(arguments));
        return runner.run(command.toArray(String[]::new));
    }

    @Override
    public void close() throws IOException {
        try {
            server("pg_ctl", "-D", data, "-m", "immediate", "stop");
            runner.run("rm", "-r", data);
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }
}
