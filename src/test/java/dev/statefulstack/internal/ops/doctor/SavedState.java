package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.systems.catalog.Systems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A cluster's objects with logs and answers, for tests of {@code doctor}. */
public final class SavedState {
    private static final Path FOLDER = Path.of("src/test/resources/doctor");

    private final String objects;
    private final Map<String, String> logs = new HashMap<>();
    private final Map<String, String> previousLogs = new HashMap<>();
    private final Map<List<String>, String> answers = new LinkedHashMap<>();
    private List<SystemOps> systems = Systems.operations();
    private String readAt = "";
    private String name = "";

    private SavedState(String objects) {
        this.objects = objects;
    }

    /** Reads {@code NAME.yaml} and each {@code NAME.POD.log} in src/test/resources/doctor, as a scenario saves them. */
    public static SavedState named(String name) {
        SavedState state = new SavedState(read(FOLDER.resolve(name + ".yaml")));
        state.name = name;
        return state;
    }

    public static SavedState of(String... objects) {
        return new SavedState(String.join("", objects));
    }

    /** The log of the pod's containers; it is that of the previous ones too, unless those have their own. */
    public SavedState log(String pod, String text) {
        logs.put(pod, text);
        return this;
    }

    public SavedState previousLog(String pod, String text) {
        previousLogs.put(pod, text);
        return this;
    }

    /** What the pod answers to each question whose command contains these words. Other questions are not asked. */
    public SavedState answer(String pod, String words, String text) {
        answers.put(List.of(pod, words), text);
        return this;
    }

    SavedState readAt(String time) {
        readAt = time;
        return this;
    }

    SavedState systems(SystemOps... known) {
        systems = List.of(known);
        return this;
    }

    /** What {@code doctor} prints. */
    public String diagnosis() {
        Doctor doctor = new Doctor(Snapshot.ofText("kubectl", objects).documents(), List.of(), systems, readAt);
        List<Question.Answer> given = new ArrayList<>();
        for (Question question : doctor.questions()) {
            answers.forEach((key, text) -> {
                if (key.get(0).equals(question.pod())
                        && String.join(" ", question.arguments()).contains(key.get(1))) {
                    given.add(new Question.Answer(question, text));
                }
            });
        }
        return doctor.report(
                        doctor.logs().stream()
                                .map(log -> new Log.Text(log, text(log)))
                                .toList(),
                        given)
                .text();
    }

    private String text(Log log) {
        Path file = FOLDER.resolve(name + "." + log.pod() + ".log");
        String current = logs.getOrDefault(log.pod(), Files.exists(file) ? read(file) : "");
        return log.isPrevious() ? previousLogs.getOrDefault(log.pod(), current) : current;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
