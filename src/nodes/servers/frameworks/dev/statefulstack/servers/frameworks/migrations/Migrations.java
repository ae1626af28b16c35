package dev.statefulstack.servers.frameworks.migrations;

import dev.statefulstack.servers.frameworks.Checks;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;

/** Migrates with Flyway or Liquibase. The argument disables the other. */
@EnableAutoConfiguration
public class Migrations {
    public static void main(String[] arguments) {
        var sql = SpringApplication.run(Migrations.class, arguments).getBean(JdbcTemplate.class);
        Checks.expect("insert", 1, () -> sql.update("INSERT INTO notes VALUES (?)", "first"));
        Checks.expect(
                "owner",
                Checks.APPLICATION + ":owner",
                () -> sql.queryForObject("SELECT tableowner FROM pg_tables WHERE tablename = 'notes'", String.class));
        System.exit(0);
    }
}
