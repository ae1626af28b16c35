package dev.statefulstack.plan;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.model.Dns;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Member;
import dev.statefulstack.internal.model.PeerExpression;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A value that the stack computes from its pods, for peer discovery: a seed list, a member list, or an advertised address. You write a
 * template for one pod, and the stack fills in its placeholders.
 *
 * <pre>
 * {@code Peers.all("{name}=http://{host}:{port:peer}")   // etcd-0=http://etcd-0.etcd-headless...:2380,etcd-1=...
 * Peers.all("server.{id}={host}:{port:server}").idBase(1).separatedBy(" ")
 * Peers.first(2, "{host}")                        // seeds
 * Peers.self("http://{host}:{port:client}")       // http://$(POD_NAME).etcd-headless...:2379
 * }</pre>
 *
 * <p>Placeholders: <code>{host}</code> is the pod's fully qualified DNS name, <code>{name}</code> its name, <code>{id}</code> its numeric
 * ID, and <code>{port:NAME}</code> the number of the port NAME. <code>{{</code> and <code>}}</code> are literal braces.
 *
 * <p>All pods get the same value, so a list cannot exclude the pod that reads it.
 */
@CheckReturnValue
public final class Peers implements Env.Source {
    private enum Members {
        ALL,
        FIRST,
        FIRST_AND_REST,
        ONE,
        SELF,
        SERVICE
    }

    /**
     * The format of the list.
     *
     * @param idBase the ID of the member with ordinal 0
     */
    private record Frame(
            @Nullable String prefix,
            @Nullable String separator,
            @Nullable String suffix,
            int idBase) {}

    /** Why the value cannot be computed, and how to fix it. */
    public record Problem(String what, String fix) {}

    private final Members members;
    private final int number;
    private final @Nullable String item;
    private final Frame frame;

    private Peers(Members members, int number, @Nullable String item, Frame frame) {
        this.members = members;
        this.number = number;
        this.item = item;
        this.frame = frame;
    }

    private static Peers of(Members members, int number, String item) {
        return new Peers(members, number, item, new Frame("", ",", "", 0));
    }

    /** Lists all pods, for a member list that must be complete. Scaling changes the list, which triggers a rolling restart. */
    public static Peers all(String item) {
        return of(Members.ALL, 0, item);
    }

    /**
     * Lists the first {@code count} pods, or all if there are fewer, for a seed list. Adding pods beyond {@code count} does not change
     * it.
     */
    public static Peers first(int count, String item) {
        return of(Members.FIRST, count, item);
    }

    /** Refers to the pod with this ordinal, such as a fixed primary. */
    public static Peers member(int ordinal, String item) {
        return of(Members.ONE, ordinal, item);
    }

    /**
     * Refers to the current pod, through <code>$(POD_NAME)</code>. It works only in environment variables and arguments, because
     * Kubernetes does not expand variables in files. <code>{id}</code> is not available.
     */
    public static Peers self(String item) {
        return of(Members.SELF, 0, item);
    }

    /**
     * Refers to the headless Service, whose name resolves to the addresses of all pods. <code>{host}</code> and <code>{name}</code> are
     * those of the Service.
     */
    public static Peers service(String item) {
        return of(Members.SERVICE, 0, item);
    }

    /**
     * Extends a {@link #first} list with the remaining pods. Use it if those entries matter only at a pod's first start: in a file, they
     * change without a rolling restart when you scale.
     */
    public Peers andRest() {
        return new Peers(members == Members.FIRST ? Members.FIRST_AND_REST : members, number, item, frame);
    }

    /** Undoes {@link #andRest}. The result has only the entries whose change restarts the pods. */
    public Peers rolling() {
        return new Peers(members == Members.FIRST_AND_REST ? Members.FIRST : members, number, item, frame);
    }

    /** Sets the separator between list items. Default: a comma. */
    public Peers separatedBy(String separator) {
        return framed(new Frame(frame.prefix, separator, frame.suffix, frame.idBase));
    }

    /** Sets a string before the first item. Default: none. */
    public Peers prefix(String prefix) {
        return framed(new Frame(prefix, frame.separator, frame.suffix, frame.idBase));
    }

    /** Sets a string after the last item. Default: none. */
    public Peers suffix(String suffix) {
        return framed(new Frame(frame.prefix, frame.separator, suffix, frame.idBase));
    }

    /** Sets the <code>{id}</code> of the pod with ordinal 0. Default: 0, so the ID equals the ordinal. Use 1 if IDs start at 1. */
    public Peers idBase(int base) {
        return framed(new Frame(frame.prefix, frame.separator, frame.suffix, base));
    }

    private Peers framed(Frame changed) {
        return new Peers(members, number, item, changed);
    }

    /** Returns whether the value differs for each pod, as with {@link #self}. */
    public boolean isAboutReader() {
        return members == Members.SELF;
    }

    /** Returns why the value cannot be computed for this group, or null if it can. Does not enumerate the members. */
    public @Nullable Problem problem(Group.Kind kind, Identity identity, List<Port> ports) {
        if (item == null || frame.prefix == null || frame.separator == null || frame.suffix == null) {
            return new Problem(
                    "an argument is null", "pass a string; only the prefix, separator and suffix can be empty");
        }
        if (item.isEmpty()) {
            return new Problem("the template is empty", "pass a template for each pod, such as {host}");
        }
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(item + frame.prefix + frame.separator + frame.suffix)) {
            return new Problem("it contains an unpaired surrogate", "remove the invalid character");
        }
        if (kind == Group.Kind.STATELESS && members != Members.SERVICE) {
            return new Problem(
                    "the pods of a Deployment have no stable names",
                    "use Peers.service(...) for the addresses of all pods, or StatefulStack.of(name)");
        }
        boolean numbered = members != Members.SELF && members != Members.SERVICE;
        String problem = PeerExpression.of(item).problem(ports, numbered);
        if (problem != null) {
            return new Problem(
                    problem,
                    numbered
                            ? "use {host}, {name}, {id} and {port:NAME}, and {{ for a brace"
                            : "use {host}, {name} and {port:NAME}, and {{ for a brace; for the pod's ordinal, use"
                                    + " .env(\"ID\", Env.Self.ORDINAL)");
        }
        return frame.idBase < 0
                ? new Problem("IDs would start at " + frame.idBase, "use .idBase(0) or .idBase(1)")
                : numberProblem(identity);
    }

    private @Nullable Problem numberProblem(Identity identity) {
        int last = identity.firstOrdinal() + identity.replicas() - 1;
        if (rolling().members == Members.FIRST && number < 1) {
            return new Problem("the count " + number + " selects no members", "use Peers.first(1, ...) or more");
        }
        if (members == Members.ONE && (number < identity.firstOrdinal() || number > last)) {
            return new Problem(
                    "there is no member " + number + "; the ordinals are " + identity.firstOrdinal() + " to " + last,
                    "use Peers.member(" + identity.firstOrdinal() + ", ...)");
        }
        return null;
    }

    /** Computes the value for the members of this group. */
    public String text(Identity identity, List<Port> ports, Dns dns) {
        return frame.prefix
                + PeerExpression.of(Objects.requireNonNull(item))
                        .forAll(members(identity, dns), ports, Objects.requireNonNull(frame.separator))
                + frame.suffix;
    }

    private List<Member> members(Identity identity, Dns dns) {
        return switch (members) {
            case ALL, FIRST_AND_REST -> numbered(identity.members(dns));
            case FIRST -> numbered(identity.members(dns).subList(0, Math.min(number, identity.replicas())));
            case ONE -> numbered(List.of(identity.members(dns).get(number - identity.firstOrdinal())));
            case SELF -> List.of(identity.self(dns));
            case SERVICE -> List.of(new Member("", identity.headless(), dns.service(identity.headless())));
        };
    }

    private List<Member> numbered(List<Member> byOrdinal) {
        List<Member> numbered = new ArrayList<>(byOrdinal.size());
        for (Member member : byOrdinal) {
            String id = Long.toString(Long.parseLong(member.id()) + frame.idBase);
            numbered.add(new Member(id, member.name(), member.host()));
        }
        return numbered;
    }

    /** Returns the factory call that created this value, such as {@code Peers.first(2, "{host}")}. */
    @Override
    public String toString() {
        return factory()
                + ("".equals(frame.prefix) ? "" : ".prefix(" + quoted(frame.prefix) + ")")
                + (",".equals(frame.separator) ? "" : ".separatedBy(" + quoted(frame.separator) + ")")
                + ("".equals(frame.suffix) ? "" : ".suffix(" + quoted(frame.suffix) + ")")
                + (frame.idBase == 0 ? "" : ".idBase(" + frame.idBase + ")");
    }

    private static String quoted(@Nullable String text) {
        return text == null ? "null" : '"' + text + '"';
    }

    private String factory() {
        String quoted = quoted(item);
        return switch (members) {
            case ALL -> "Peers.all(" + quoted + ")";
            case FIRST -> "Peers.first(" + number + ", " + quoted + ")";
            case FIRST_AND_REST -> rolling().factory() + ".andRest()";
            case ONE -> "Peers.member(" + number + ", " + quoted + ")";
            case SELF -> "Peers.self(" + quoted + ")";
            case SERVICE -> "Peers.service(" + quoted + ")";
        };
    }
}
