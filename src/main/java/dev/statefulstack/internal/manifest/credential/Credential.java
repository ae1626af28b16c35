package dev.statefulstack.internal.manifest.credential;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Dns;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a system declares about a password, cookie, key or certificate: where a container finds it, when the server reads it,
 * and whether members must agree on it. {@code plan} derives the steps of a rotation from it.
 *
 * <p>Every call returns a changed copy.
 */
public final class Credential {
    /** When a new value reaches the server. */
    public enum Read {
        /** Only while the data is initialized. A restart does not change it. */
        BOOTSTRAP,
        /** When the server starts, even if the kubelet updates the file before. */
        START,
        /** While the server runs. */
        RELOAD,
        /** When the Job that reads it runs. */
        JOB,
        /** The container reads it at startup, but the server stores a separate copy, which must be changed manually. */
        STORED_IN_SERVER
    }

    /** What {@code statefulstack secrets} generates for it. */
    public enum Format {
        /** Nothing: only a person has the value. */
        MANUAL,
        /** Random letters and digits. */
        PASSWORD,
        /** 16 random bytes in URL-safe Base64. */
        BASE64_UUID,
        /** A value that is no secret, such as a user name. */
        TEXT,
        /** In PEM, from a private CA, if it is in the keys {@code tls.crt}, {@code tls.key} and {@code ca.crt}. */
        CERTIFICATE
    }

    /**
     * How running servers load a file that the kubelet has updated.
     *
     * @param program runs in each member; empty for none
     * @param cronJob the purpose of the stack's CronJob that makes them load it; empty for none
     * @param seconds how long they need after that
     */
    public record Reload(List<String> program, String cronJob, int seconds) {}

    /**
     * The command that stores a new password in the servers.
     *
     * @param input its standard input, with {@code %s} for the password
     * @param rejected matches its output if the pod's own password is no longer valid, as after an earlier run; empty if it needs none.
     *     Pods that have such a password restart afterwards
     */
    public record Setter(List<String> program, String input, String rejected) {}

    /** What members need in order to accept each other. */
    public enum Agreement {
        NONE,
        VALUE,
        CA
    }

    private static final String MEMBERS_CA = "members-ca";

    private final String name;
    private final Read read;
    private @Nullable Pattern variables;
    private List<String> files = List.of();
    private String how = "";
    private List<String> command = List.of();
    private Agreement agreement = Agreement.NONE;
    private BiPredicate<String, String> compatible = String::equals;
    private boolean ofClients;
    private boolean stopsLast;
    private boolean acceptsSpare;
    private @Nullable Reload reload;
    private @Nullable Setter setter;
    private Format format = Format.MANUAL;
    private String initialText = "";
    private String ca = "ca";
    private int certificateDays = 365;
    private String user = "";
    private BiFunction<String, Dns, List<String>> moreNames = (stack, dns) -> List.of();

    private Credential(String name, Read read) {
        this.name = name;
        this.read = read;
    }

    /**
     * A credential that still needs its {@link #variables} or {@link #files}.
     *
     * @param name without an article, such as {@code Erlang cookie}; it identifies the credential in both versions
     */
    public static Credential of(String name, Read read) {
        return new Credential(name, read);
    }

    /** The password of a user that the image creates at bootstrap. See {@link #variables} and {@link #how}. */
    public static Credential initialPassword(String variables, String how, String... command) {
        return of("password", Read.BOOTSTRAP)
                .variables(variables)
                .how(how, command)
                .ofClients();
    }

    private Credential with(Consumer<Credential> change) {
        Credential copy = new Credential(name, read);
        copy.variables = variables;
        copy.files = files;
        copy.how = how;
        copy.command = command;
        copy.agreement = agreement;
        copy.compatible = compatible;
        copy.ofClients = ofClients;
        copy.stopsLast = stopsLast;
        copy.acceptsSpare = acceptsSpare;
        copy.reload = reload;
        copy.setter = setter;
        copy.format = format;
        copy.initialText = initialText;
        copy.ca = ca;
        copy.certificateDays = certificateDays;
        copy.user = user;
        copy.moreNames = moreNames;
        change.accept(copy);
        return copy;
    }

    /** It is in the variables that match, or in the file that such a variable with the suffix {@code _FILE} names. */
    public Credential variables(String regex) {
        return with(copy -> copy.variables = Pattern.compile(regex));
    }

    /** It is in these files of the container. A mount path means all files of the mount. */
    public Credential files(List<String> paths) {
        return with(copy -> copy.files = List.copyOf(paths));
    }

    public Credential files(String... paths) {
        return files(List.of(paths));
    }

    /**
     * How the server gets a new value.
     *
     * @param sentences for {@link Read#BOOTSTRAP} without a command: why to keep the old value
     * @param words of a command that runs in a member. It prompts for the new value, so that no command line has a password
     */
    public Credential how(String sentences, String... words) {
        return with(copy -> {
            copy.how = sentences;
            copy.command = List.of(words);
        });
    }

    /** Members with different values reject each other. */
    public Credential shared() {
        return shared(String::equals);
    }

    /** Members reject each other unless the old and the new value pass this test. */
    public Credential shared(BiPredicate<String, String> areCompatible) {
        return with(copy -> {
            copy.agreement = Agreement.VALUE;
            copy.compatible = areCompatible;
        });
    }

    /** It holds the CAs with which members verify each other's certificates. */
    public Credential membersCa() {
        return with(copy -> {
            copy.agreement = Agreement.CA;
            copy.compatible = CaBundles::overlap;
        });
    }

    /** Clients authenticate with it, so the server needs a new value before they do. */
    public Credential ofClients() {
        return with(copy -> copy.ofClients = true);
    }

    /** The other members need this one for a clean shutdown. */
    public Credential stopsLast() {
        return with(copy -> copy.stopsLast = true);
    }

    /** The servers accept a second value beside it, from the key with the prefix {@link SecurePaths#SPARE}. */
    public Credential acceptingSpare() {
        return with(copy -> copy.acceptsSpare = true);
    }

    /** Servers load a changed file by themselves. Without a way to reload, {@code secrets --rotate} restarts them. The image needs {@code cat}. */
    public Credential reloadedWithin(int seconds) {
        return with(copy -> copy.reload = new Reload(List.of(), "", seconds));
    }

    /** This program makes a member load a changed file. */
    public Credential reloadedBy(String... program) {
        return with(copy -> copy.reload = new Reload(List.of(program), "", 0));
    }

    /** The stack's CronJob with this purpose makes all members load a changed file. */
    public Credential reloadedByCronJob(String purpose) {
        return with(copy -> copy.reload = new Reload(List.of(), purpose, 0));
    }

    /** This program stores a new password in the servers. See {@link Setter}. */
    public Credential setBy(String input, String rejected, String... program) {
        return with(copy -> copy.setter = new Setter(List.of(program), input, rejected));
    }

    /** Any value of this format will do, so it can be generated. */
    public Credential generated(Format how) {
        return with(copy -> copy.format = how);
    }

    /**
     * It is a generated certificate that needs more names than those of the Services that select its pods.
     *
     * @param names computes them from the name of the stack
     */
    public Credential certificateFor(BiFunction<String, Dns, List<String>> names) {
        return generated(Format.CERTIFICATE).with(copy -> copy.moreNames = names);
    }

    /** It is a generated certificate of the members' own CA. It lasts ten years: Kafka and ZooKeeper cannot reload it. */
    public Credential signedByMembersCa() {
        return generated(Format.CERTIFICATE).with(copy -> {
            copy.ca = MEMBERS_CA;
            copy.certificateDays = 3650;
        });
    }

    /**
     * It is a generated client certificate with this user as its common name. Its CA signs only the stack's users, so no other holder of
     * a certificate can pose as one. Like a password, it needs no regular renewal.
     */
    Credential authenticating(String name) {
        return generated(Format.CERTIFICATE).with(copy -> {
            copy.ca = "logins-ca";
            copy.certificateDays = 3650;
            copy.user = name;
        });
    }

    /** Empty unless it is a client certificate. */
    String user() {
        return user;
    }

    /** It is generated with this value. */
    Credential initially(String text) {
        return generated(Format.TEXT).with(copy -> copy.initialText = text);
    }

    /** What the systems declare for a container. */
    public static List<Credential> in(Workload workload, MapNode container, List<? extends CredentialSource> systems) {
        List<Credential> all = new ArrayList<>();
        systems.forEach(system -> all.addAll(system.credentials(workload, container)));
        // Other Jobs with a server's image are its clients.
        boolean isBatch = workload.document().kind().endsWith("Job");
        all.removeIf(credential -> isBatch != (credential.read() == Read.JOB));
        all.addAll(SecureCredentials.in(container, isBatch ? Read.JOB : Read.START));
        return all;
    }

    String initialText() {
        return initialText;
    }

    String ca() {
        return ca;
    }

    boolean isOfMembers() {
        return ca.equals(MEMBERS_CA);
    }

    int certificateDays() {
        return certificateDays;
    }

    Format format() {
        return format;
    }

    List<String> moreNames(String stack, Dns dns) {
        return moreNames.apply(stack, dns);
    }

    public String name() {
        return name;
    }

    public Read read() {
        return read;
    }

    boolean hasVariables() {
        return variables != null;
    }

    boolean isIn(String variable) {
        return variables != null && variables.matcher(variable).matches();
    }

    List<String> paths() {
        return files;
    }

    public String instructions() {
        return how;
    }

    public List<String> command() {
        return command;
    }

    public Agreement agreement() {
        return agreement;
    }

    public boolean areCompatible(String old, String now) {
        return compatible.test(old, now);
    }

    public boolean isOfClients() {
        return ofClients;
    }

    public boolean isStoppedLast() {
        return stopsLast;
    }

    boolean acceptsSpare() {
        return acceptsSpare;
    }

    @Nullable
    Reload reload() {
        return reload;
    }

    /** Whether the tools and scripts in the server's pods log in with the stored password, and so need a restart after its change. */
    public boolean isUsedInPods() {
        return setter != null && !setter.rejected().isEmpty();
    }

    @Nullable
    Setter setter() {
        return setter;
    }
}
