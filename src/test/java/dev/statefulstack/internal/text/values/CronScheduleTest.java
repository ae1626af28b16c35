package dev.statefulstack.internal.text.values;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.kube.ApiServer;
import dev.statefulstack.kube.NeedsApiServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

class CronScheduleTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static ApplicationStack stack(String schedule) {
        return StatefulStack.cronJob("report", schedule)
                .deadline(600)
                .namespace("shop")
                .image("report:1.0.0");
    }

    private static String manifest(String schedule) {
        return """
                apiVersion: batch/v1
                kind: CronJob
                metadata: {name: report, namespace: shop}
                spec:
                  schedule: %s
                  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "a:1"}]}}}}
                """.formatted(JSON.writeValueAsString(schedule));
    }

    private static List<Finding> lint(String yaml) {
        return StatefulStack.lint().text("a.yaml", yaml).run().findings().stream()
                .filter(finding -> finding.path().contains("schedule"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 9 * * 7       | use 0 to 6, or SUN to SAT, for the day of the week
            0 24 * * *      | use 0 to 23, for the hour
            60 * * * *      | use 0 to 59, for the minute
            0 0 0 * *       | use 1 to 31, for the day of the month
            0 0 * 13 *      | use 1 to 12, or JAN to DEC, for the month
            */0 * * * *     | use a step of 1 or more
            0 22-2 * * *    | 22-23,0-2
            0 9 * * MON-SUN | 1-6,0-0
            0 9 * * Monday  | SUN to SAT
            0 0 L * *       | use 1 to 31
            H * * * *       | use 0 to 59
            0 30 2 * * *    | use five fields
            TZ=UTC @daily   | spec.timeZone
            '@daily '       | write "@daily"
            @reboot         | use one of @yearly
            @every 1d       | use the units h, m and s
            """)
    void stacksAndLintGiveTheSameFix(String schedule, String fix) {
        assertThat(stack(schedule).findings()).singleElement().satisfies(finding -> {
            assertThat(finding.id()).isEqualTo("schedule-illegal");
            assertThat(finding.fix()).contains(fix);
        });
        assertThat(lint(manifest(schedule)))
                .singleElement()
                .satisfies(finding -> assertThat(finding.fix()).contains(fix));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 9 * * * ", " 0  9\t* * *", "@every 5m", "@daily", "0 9 ? jan-Mar/2 1,FRI"})
    void aValidScheduleIsKeptAsItIs(String schedule) {
        assertThat(stack(schedule).findings()).isEmpty();
        assertThat(lint(stack(schedule).yaml())).isEmpty();
    }

    @Test
    void aPlaceholderIsNoMistake() {
        assertThat(lint(manifest("${MINUTE} 3 * * *"))).isEmpty();
    }

    @Test
    @NeedsApiServer
    void theApiServerAcceptsTheSameSchedules() {
        Random random = new Random(1);
        int accepted = 0;
        for (int i = 0; i < 2000; i++) {
            String schedule = random.nextInt(5) == 0 ? macro(random) : fields(random);
            ApiServer.Answer answer =
                    ApiServer.NEWEST.create(manifest(schedule)).getFirst();
            assertThat(CronSchedule.mistakeIn(schedule) != null)
                    .as("'%s' is rejected: %s", schedule, answer.why())
                    .isEqualTo(answer.isRejected());
            accepted += answer.isRejected() ? 0 : 1;
        }
        assertThat(accepted).isBetween(300, 1700);
    }

    /** Only one field is random, so that no other mistake hides its result. */
    private static String fields(Random random) {
        List<String> fields = new ArrayList<>(List.of("*", "*", "*", "*", "*"));
        StringBuilder field = new StringBuilder(value(random));
        for (int i = random.nextInt(4); i > 0; i--) {
            field.append(pick(random, "-|-|/|,|,")).append(value(random));
        }
        fields.set(random.nextInt(5), field.toString());
        return pick(random, "|||||||| |\t|* |TZ=UTC |CRON_TZ=UTC ")
                + String.join(pick(random, " | | |  |\t|\u00a0"), fields)
                + pick(random, "|||| |\n");
    }

    private static String value(Random random) {
        return random.nextBoolean()
                ? pick(random, "0|1|2|5|6|7|12|13|23|24|31|32|59|60")
                : pick(
                        random,
                        "*|*|*|?||+3|03|sun|MON|Sat|JAN|dec|Monday|L|1.5|\u0663|9223372036854775807|9223372036854775808");
    }

    private static String macro(Random random) {
        if (random.nextInt(3) == 0) {
            return pick(random, "||| ") + "@"
                    + pick(random, "yearly|annually|monthly|weekly|daily|midnight|hourly|Daily|reboot|every|")
                    + pick(random, "||| ");
        }
        StringBuilder text = new StringBuilder("@every " + pick(random, "||||-|+| "));
        for (int i = random.nextInt(3); i >= 0; i--) {
            text.append(pick(random, "0|1|90|1.5|.5|5.|.||2562047|2562048"))
                    .append(pick(random, "h|h|m|s|ms|us|\u00b5s|\u03bcs|ns|d|H|"));
        }
        return text.toString();
    }

    private static String pick(Random random, String choices) {
        String[] all = choices.split("\\|", -1);
        return all[random.nextInt(all.length)];
    }
}
