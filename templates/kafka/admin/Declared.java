import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.*;
import java.security.*;
import java.util.*;

/** What the files "declared" and "logins" and the mounted Secrets ask for. */
final class Declared {
    record Topic(String name, int partitions, Optional<Short> factor) {}

    /** A Secret is unusable, so waiting does not help. */
    static final class BadSecret extends Exception {
        private static final long serialVersionUID = 1;

        BadSecret(String message) {
            super(message);
        }
    }

    final List<Topic> topics = new ArrayList<>();

    /** The items of the {@link Ledger}, each with its value or password. */
    final NavigableMap<String, String> items = new TreeMap<>();

    int defaultFactor;
    String minInSync;
    boolean hasAuthorizer;

    private final Path root;

    /** By login. During a rotation, a login has two users. */
    private final Map<String, List<String>> users = new TreeMap<>();

    Declared(Path root) throws IOException, GeneralSecurityException, BadSecret {
        this.root = root;
        // The kubelet replaces the linked directory as a whole, so both files have the same version.
        Path declared = root.resolve("desired-state/declared").toRealPath();
        if (Files.exists(root.resolve("admin-password"))) {
            addUser("admin", root.resolve("admin-password"));
        }
        for (String login : Files.readAllLines(declared.resolveSibling("logins"))) {
            addLogin(login, root.resolve("logins/" + login));
        }
        for (String line : Files.readAllLines(declared)) {
            addLine(line.split(" "));
        }
        for (String login : hasAuthorizer ? users.keySet() : Set.<String>of()) {
            for (String type : List.of("TOPIC", "GROUP", "TRANSACTIONAL_ID")) {
                addAcl(login, "LITERAL", "ALL", type, login);
                addAcl(login, "PREFIXED", "ALL", type, login + ".");
            }
        }
    }

    private void addLine(String[] words) throws IOException, GeneralSecurityException, BadSecret {
        switch (words[0]) {
            case "default-factor" -> defaultFactor = Integer.parseInt(words[1]);
            case "min-in-sync" -> {
                minInSync = words[1];
                if (words[2].equals("custom")) {
                    items.put(Topics.MIN_IN_SYNC, minInSync);
                }
            }
            case "authorizer" -> hasAuthorizer = true;
            case "certificate" -> users.put(words[1], List.of(words[2]));
            case "exporter" -> {
                addUser(words[1], root.resolve("monitoring/password"));
                addAcl(words[1], "LITERAL", "DESCRIBE", "TOPIC", "*");
                addAcl(words[1], "LITERAL", "DESCRIBE", "GROUP", "*");
            }
            case "topic" -> topics.add(new Topic(
                    words[1], Integer.parseInt(words[2]), words.length > 3 ? Optional.of(Short.valueOf(words[3])) : Optional.empty()));
            case "config" -> items.put(Ledger.item("config", words[1], words[2]), words[3]);
            case "grant" -> addAcl(words[1], "LITERAL", words[2], "TOPIC", words[3]);
            case "acl" -> addAcl(words[1], words[2], words[3], words[4], words[5]);
            case "quota" -> (words[1].equals("users") ? usersOf(words[2]) : List.of(words[2]))
                    .forEach(name -> items.put(Ledger.item("quota", words[1], name, words[3]), words[4]));
            // The ConfigMap has changed since this program was compiled. The container's restart compiles the new one.
            default -> throw new IllegalStateException("unknown declaration: " + words[0]);
        }
    }

    private List<String> usersOf(String name) {
        return users.getOrDefault(name, List.of(name));
    }

    private void addAcl(String login, String pattern, String operation, String type, String name) {
        usersOf(login).forEach(user -> items.put(Ledger.item("acl", user, pattern, operation, type, name), ""));
    }

    private void addLogin(String login, Path secret) throws IOException, GeneralSecurityException, BadSecret {
        for (String prefix : Files.exists(secret.resolve("spare-username")) ? List.of("", "spare-") : List.of("")) {
            Path name = secret.resolve(prefix + "username");
            String user = Files.exists(name) ? read(name).stripTrailing() : login;
            if (!user.matches(login + "(\\.\\d{1,3})?")) {
                throw new BadSecret("the key '" + prefix + "username' of the login " + login + " must be " + login + " or " + login + ".2");
            }
            addUser(user, secret.resolve(prefix + "password"));
            users.computeIfAbsent(login, first -> new ArrayList<>()).add(user);
        }
    }

    /** Kafka cannot compare a password, so the ledger has a hash of it, keyed with the members' private key. */
    private void addUser(String user, Path file) throws IOException, GeneralSecurityException, BadSecret {
        String value = read(file);
        if (value.isEmpty()) {
            throw new BadSecret("this Job has no password for the user " + user + "; a newer Job creates it");
        }
        if (!value.matches("[ -~]+")) {
            throw new BadSecret(
                    "the password of the user " + user + " must be printable ASCII, without a line break at its end; change its Secret");
        }
        String keyed = user + "\n" + value + read(root.resolve("members-tls/tls.key"));
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(keyed.getBytes(StandardCharsets.ISO_8859_1));
        items.put(Ledger.item("user", user), "");
        items.put(Ledger.item("password", user, HexFormat.of().formatHex(hash, 0, 16)), value);
    }

    private static String read(Path file) throws IOException {
        return Files.notExists(file) ? "" : Files.readString(file, StandardCharsets.ISO_8859_1);
    }
}
