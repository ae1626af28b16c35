package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Port;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A template that is rendered for each member.
 *
 * <p>Placeholders: <code>{id}</code> is the member's ID, <code>{name}</code> its name, <code>{host}</code> its fully qualified DNS name,
 * and <code>{port:NAME}</code> a port number. <code>{{</code> and <code>}}</code> are literal braces. Rendering throws on an unknown
 * placeholder, so call {@link #problem} first.
 */
public final class PeerExpression {
    private static final String PORT = "port:";

    private final String item;

    private PeerExpression(String item) {
        this.item = item;
    }

    public static PeerExpression of(String item) {
        return new PeerExpression(item);
    }

    /** The text for each member in order, for lists such as quorum voters. */
    public String forAll(List<Member> members, List<Port> ports, String separator) {
        StringBuilder list = new StringBuilder();
        for (Member member : members) {
            if (list.length() > 0) {
                list.append(separator);
            }
            render(list, member, ports);
        }
        return list.toString();
    }

    /** The text for one member. */
    public String forOne(Member member, List<Port> ports) {
        StringBuilder text = new StringBuilder();
        render(text, member, ports);
        return text.toString();
    }

    /**
     * Returns why the template is invalid, or null if it is valid.
     *
     * @param numbered whether the member IDs are known
     */
    public @Nullable String problem(List<Port> ports, boolean numbered) {
        for (int at = item.indexOf('{'); at >= 0; at = item.indexOf('{', at)) {
            if (item.startsWith("{{", at)) {
                at += 2;
                continue;
            }
            int close = item.indexOf('}', at);
            if (close < 0) {
                return "there is a '{' without a '}'";
            }
            String mark = item.substring(at + 1, close);
            String problem = problem(mark, ports, numbered);
            if (problem != null) {
                return "{" + mark + "}: " + problem;
            }
            at = close + 1;
        }
        return null;
    }

    private static @Nullable String problem(String mark, List<Port> ports, boolean numbered) {
        if (mark.equals("id")) {
            return numbered ? null : "the ID is not known when the manifest is generated";
        }
        if (mark.startsWith(PORT)) {
            return find(mark, ports) == null
                    ? "there is no port '" + mark.substring(PORT.length()) + "'; the ports are " + names(ports)
                    : null;
        }
        return mark.equals("name") || mark.equals("host") ? null : "it is not a valid placeholder";
    }

    private static String names(List<Port> ports) {
        StringJoiner names = new StringJoiner(", ", "[", "]");
        for (Port port : ports) {
            names.add(port.name());
        }
        return names.toString();
    }

    private void render(StringBuilder out, Member member, List<Port> ports) {
        int at = 0;
        while (at < item.length()) {
            char c = item.charAt(at);
            if (item.startsWith("{{", at) || item.startsWith("}}", at)) {
                out.append(c);
                at += 2;
            } else if (c == '{') {
                int close = item.indexOf('}', at);
                if (close < 0) {
                    throw new IllegalStateException("'" + item + "' has a '{' without a '}'");
                }
                out.append(value(item.substring(at + 1, close), member, ports));
                at = close + 1;
            } else {
                out.append(c);
                at++;
            }
        }
    }

    private String value(String mark, Member member, List<Port> ports) {
        return switch (mark) {
            case "id" -> member.id();
            case "name" -> member.name();
            case "host" -> member.host();
            default -> {
                Port port = find(mark, ports);
                if (port == null) {
                    throw new IllegalStateException("'" + item + "' has the unknown placeholder {" + mark + "}");
                }
                yield Integer.toString(port.number());
            }
        };
    }

    private static @Nullable Port find(String mark, List<Port> ports) {
        for (Port port : ports) {
            if (mark.equals(PORT + port.name())) {
                return port;
            }
        }
        return null;
    }
}
