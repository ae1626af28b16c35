import dev.statefulstack.plan.Releases;
import dev.statefulstack.plan.Version;
import dev.statefulstack.systems.Systems;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the versions that the systems' descriptions have with those of endoflife.date. See versions.sh. */
class Versions {
    /** A series in a file of endoflife.date, up to the next one. */
    private static final Pattern SERIES =
            Pattern.compile("(?ms)^ *- releaseCycle: \"?([\\d.]+)\"?$(.*?)(?=^ *- releaseCycle|^---|\\z)");

    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments[0].equals("--days")) {
            refuseOld(Integer.parseInt(arguments[1]));
            return;
        }
        List<String> behind = new ArrayList<>();
        for (Releases known : Systems.releases()) {
            compare(known, read(arguments[0], known.product() + ".md"), behind);
        }
        behind.forEach(System.out::println);
        System.out.println(
                behind.isEmpty()
                        ? "All versions are those of the makers. Set Releases.COMPARED to " + LocalDate.now() + "."
                        : "Correct these where the system is described, read what is new about a new series, and run this again.");
        System.exit(behind.isEmpty() ? 0 : 1);
    }

    private static void refuseOld(int days) {
        if (LocalDate.parse(Releases.COMPARED).plusDays(days).isBefore(LocalDate.now())) {
            System.err.println("the versions of the servers were compared with the makers' lists on " + Releases.COMPARED
                    + ", which is more than " + days + " days ago\n  fix: run src/release/versions.sh");
            System.exit(1);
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

    private static void compare(Releases known, String text, List<String> behind) {
        Matcher series = SERIES.matcher(text);
        while (series.find()) {
            Version start = Version.parse(series.group(1) + (series.group(1).contains(".") ? "" : ".0"));
            Version latest = Version.parse(field(series.group(2), "latest"));
            if (start == null || latest == null || !start.isAtLeast(known.first())) {
                continue;
            }
            String until = field(series.group(2), "eol").replaceAll("false|true", "");
            Releases.Series ours = known.of(start);
            if (ours == null) {
                if (start.isBeyond(known.newest())) {
                    behind.add(known.name() + ": the series " + start + " is new, with " + latest);
                }
                continue;
            }
            if (!ours.newest().isAtLeast(latest)) {
                behind.add(known.name() + ": " + ours.newest() + " -> " + latest);
            }
            if (!ours.until().equals(until)) {
                behind.add(known.name() + " " + ours + ": mended until " + (until.isEmpty() ? "(no date)" : until) + ", not "
                        + (ours.until().isEmpty() ? "(no date)" : ours.until()));
            }
        }
    }

    private static String field(String series, String name) {
        Matcher field = Pattern.compile("(?m)^ *" + name + ": \"?([\\w.-]+)").matcher(series);
        return field.find() ? field.group(1) : "";
    }
}
