import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.systems.valkey.Valkey;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the systems' version tables with the lists of endoflife.date, or prints their images. See versions.sh. */
class Versions {
    private static final String UPSTREAM = "https://raw.githubusercontent.com/endoflife-date/endoflife.date/master/products";

    /** Some product has a release every week, so lists without one for this long are a stale copy. */
    private static final int MAX_AGE_DAYS = 31;

    private static final int MAX_ADVISORY_AGE_DAYS = 7;

    /** A series in a file of endoflife.date, up to the next one. */
    private static final Pattern SERIES =
            Pattern.compile("(?ms)^ *- releaseCycle: \"?([\\d.]+)\"?$(.*?)(?=^ *- releaseCycle|^---|\\z)");

    private final List<String> problems = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private String newestRelease = "";

    /** The arguments are {@code --images}, or the folder or URL of the lists and today's date, both optional. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        String lists = arguments.length > 0 ? arguments[0] : UPSTREAM;
        if (lists.equals("--images")) {
            images().forEach(System.out::println);
            return;
        }
        Versions versions = new Versions();
        for (Releases known : Systems.releases()) {
            versions.compare(known, read(lists, known.product() + ".md"));
        }
        versions.checkDates(arguments.length > 1 ? LocalDate.parse(arguments[1]) : LocalDate.now());
        versions.notes.forEach(System.out::println);
        versions.problems.forEach(System.out::println);
        System.out.println(
                versions.problems.isEmpty()
                        ? "All versions match upstream."
                        : "Fix these, and run src/release/versions.sh again. Each system's table is its Releases.of(...).");
        System.exit(versions.problems.isEmpty() ? 0 : 1);
    }

    /** The newest image of each supported series of each stack, and the images that monitoring, backups, proxies and Jobs add. */
    private static Set<String> images() throws IOException {
        Set<String> images = new TreeSet<>(Set.of(Valkey.PROXY_IMAGE));
        for (Systems.Known system : Systems.WITH_STACKS) {
            images.add(system.defaultImage());
            for (Releases known : system.servers().releases()) {
                known.series().stream()
                        .filter(series -> !series.isOver())
                        .forEach(series -> images.add(series.image()));
            }
        }
        for (String name : List.of("etcd/backed-up-and-restored", "kafka/topics", "connect/every-option")) {
            addImages(name, images);
        }
        try (var monitored = Files.newDirectoryStream(Path.of("golden/monitoring"))) {
            for (Path file : monitored) {
                addImages("monitoring/" + file.getFileName().toString().replaceFirst("\\.approved\\..*", ""), images);
            }
        }
        return images;
    }

    /** Adds the images of a golden case. A difference has only those that its base lacks. */
    private static void addImages(String name, Set<String> images) throws IOException {
        Path difference = Path.of("golden", name + ".approved.diff");
        List<String> lines = Files.readAllLines(Files.exists(difference) ? difference : Path.of("golden", name + ".approved.yaml"));
        Pattern.compile("(?m)^\\+? [ -]*image: (\\S+)$")
                .matcher(String.join("\n", lines))
                .results()
                .map(image -> image.group(1))
                .filter(image -> !image.contains("example.com"))
                .forEach(images::add);
        if (Files.exists(difference)) {
            addImages(lines.getFirst().replace("base: ", ""), images);
        }
    }

    private void checkDates(LocalDate today) {
        String oldest = today.minusDays(MAX_AGE_DAYS).toString();
        if (newestRelease.compareTo(oldest) < 0) {
            problems.add("the lists are stale: their newest release is from "
                    + (newestRelease.isEmpty() ? "an unknown date" : newestRelease) + ". Use a current copy");
        }
        if (Releases.COMPARED.compareTo(oldest) < 0) {
            problems.add("Releases.COMPARED is " + Releases.COMPARED + ": set it to " + today);
        }
        if (LocalDate.parse(Advisory.READ).plusDays(MAX_ADVISORY_AGE_DAYS).isBefore(today)) {
            problems.add("Advisory.READ is " + Advisory.READ
                    + ": read the advisory pages that src/doc/contributing/guide.md lists, and set it to " + today);
        }
        for (Releases known : Systems.releases()) {
            Releases.Series newest = known.of(known.newest());
            if (!newest.until().isEmpty() && !LocalDate.parse(newest.until()).isAfter(today)) {
                problems.add(known.name() + " " + newest + " is the newest series, and its support ended on " + newest.until()
                        + ": test the next series, and add it with .laterSeries");
            }
        }
    }

    private static String read(String place, String file) throws IOException, InterruptedException {
        if (!place.startsWith("http")) {
            return Files.readString(Path.of(place, file));
        }
        URI address = URI.create(place + "/" + file);
        HttpResponse<String> answer = HttpClient.newBuilder()
                .followRedirects(HttpClient.Redirect.NORMAL)
                .build()
                .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IOException(address + " answers with " + answer.statusCode());
        }
        return answer.body();
    }

    private void compare(Releases known, String text) {
        List<Releases.Series> unseen = new ArrayList<>(known.series());
        Matcher series = SERIES.matcher(text);
        while (series.find()) {
            String released = field(series.group(2), "latestReleaseDate");
            newestRelease = released.compareTo(newestRelease) > 0 ? released : newestRelease;
            Version start = Version.parse(series.group(1) + (series.group(1).contains(".") ? "" : ".0"));
            Version latest = Version.parse(field(series.group(2), "latest"));
            if (start == null || latest == null || !start.isAtLeast(known.first())) {
                continue;
            }
            Releases.Series ours = known.of(start);
            if (ours != null) {
                unseen.remove(ours);
                compare(known.name(), ours, latest, field(series.group(2), "eol").replaceAll("false|true", ""));
            } else if (start.isBeyond(known.newest())) {
                // Supporting a new series takes work, which must not hold back a release with security fixes.
                notes.add("note: " + known.name() + ": the series " + start + " is new, with " + latest);
            }
        }
        unseen.forEach(ours -> problems.add(known.name() + " " + ours + ": not in the list, so it was not compared"));
    }

    private void compare(String name, Releases.Series ours, Version latest, String until) {
        if (!ours.newest().isAtLeast(latest)) {
            problems.add(name + ": " + ours.newest() + " -> " + latest);
        } else if (!latest.isAtLeast(ours.newest())) {
            problems.add(name + ": the list ends at " + latest + ", before our " + ours.newest()
                    + ": the list is stale, or our version does not exist");
        }
        if (!ours.until().equals(until)) {
            problems.add(name + " " + ours + ": supported until " + (until.isEmpty() ? "(no date)" : until) + ", not "
                    + (ours.until().isEmpty() ? "(no date)" : ours.until()));
        }
    }

    private static String field(String series, String name) {
        Matcher field = Pattern.compile("(?m)^ *" + name + ": \"?([\\w.-]+)").matcher(series);
        return field.find() ? field.group(1) : "";
    }
}
