package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.TextScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the words of a string that may be in-cluster addresses. {@link MemberAddresses} resolves them against the manifests. */
final class AddressWords {
    /** The delimiters of addresses in lists, URLs, assignments and scripts. */
    private static final String SEPARATORS = " \t\r\n,;=@\"'/\\()[]{}<>|&`";

    private static final boolean[] SEPARATES = new boolean[128];

    static {
        for (int i = 0; i < SEPARATORS.length(); i++) {
            SEPARATES[SEPARATORS.charAt(i)] = true;
        }
    }

    /** MinIO's range notation for several members. */
    private static final Pattern RANGE =
            Pattern.compile("([a-z0-9][a-z0-9-]*-)\\{([0-9]{1,4})\\.{2,3}([0-9]{1,4})}([a-z0-9.:-]*)");

    /** Parts of names of variables that list members. */
    private static final List<String> LISTS = List.of("SEED", "PEER", "JOIN", "VOTERS", "INITIAL_CLUSTER");

    private static final TextScan<List<Word>> WORDS = new TextScan<>(AddressWords::scan);

    /**
     * A possible address.
     *
     * @param index where it starts in the string
     * @param ports the colon-separated parts after the host
     * @param port the number after the colon; empty unless that is all that follows the host
     * @param owner the first label without its ordinal; empty if it has none
     * @param listed see {@link MemberAddresses.Token}
     * @param isName whether it is a DNS name even if no workload is its owner
     */
    record Word(
            int index,
            String host,
            List<String> labels,
            List<String> ports,
            String port,
            String owner,
            boolean inUrl,
            boolean listed,
            boolean isName) {}

    private final List<Word> words = new ArrayList<>();
    private final boolean listsMembers;

    private AddressWords(String variable) {
        listsMembers = listsMembers(variable);
    }

    /**
     * Returns the words outside comments.
     *
     * @param variable the ConfigMap key or variable name; may be empty
     */
    static List<Word> in(String variable, String text) {
        return WORDS.of(variable, text);
    }

    private static List<Word> scan(String variable, String text) {
        AddressWords found = new AddressWords(variable);
        found.read(Comments.blanked(variable, text));
        return List.copyOf(found.words);
    }

    private void read(String active) {
        // The pattern is slow on scripts, which are full of other braces.
        String text = active.contains("-{") ? readRanges(active) : active;
        int start = 0;
        while (start < text.length()) {
            while (start < text.length() && isSeparator(text.charAt(start))) {
                start++;
            }
            int end = start;
            boolean hasParts = false;
            for (; end < text.length() && !isSeparator(text.charAt(end)); end++) {
                hasParts |= text.charAt(end) == '.' || text.charAt(end) == ':';
            }
            boolean inUrl = text.startsWith("//", start - 2);
            // In a URL, the user and password precede an at sign.
            boolean user = end < text.length() && text.charAt(end) == '@' && inUrl;
            if (end > start && !user && (hasParts || inUrl)) {
                word(text.substring(start, end), start, inUrl);
            }
            start = end;
        }
    }

    /** Reads the members of {@code minio-{0...3}.minio-headless:9000}, and returns the text without them. */
    private String readRanges(String text) {
        Matcher range = RANGE.matcher(text);
        StringBuilder rest = new StringBuilder(text);
        while (range.find()) {
            int last = Math.min(Integer.parseInt(range.group(3)), Identity.MAX_REPLICAS);
            for (int i = Integer.parseInt(range.group(2)); i <= last; i++) {
                word(range.group(1) + i + range.group(4), range.start(), text.startsWith("//", range.start() - 2));
            }
            for (int i = range.start(); i < range.end(); i++) {
                rest.setCharAt(i, ' ');
            }
        }
        return rest.toString();
    }

    private static boolean isSeparator(char c) {
        return c < SEPARATES.length && SEPARATES[c];
    }

    private void word(String text, int index, boolean inUrl) {
        // The part after a variable is unknown, and "::" starts an id.
        int end = Math.max(text.indexOf(".$"), text.indexOf("::"));
        String token = end > 0 ? text.substring(0, end) : text;
        int colon = token.indexOf(':');
        String host = colon < 0 ? token : token.substring(0, colon);
        int dot = host.indexOf('.');
        if (dot < 0 && colon < 0 && !inUrl) {
            return;
        }
        String pod = dot < 0 ? host : host.substring(0, dot);
        if (pod.isEmpty()) {
            // $(POD_NAME).kafka-headless.production.svc: only the pod is not known.
            if (host.contains(".svc")) {
                String known = host.substring(1);
                words.add(
                        new Word(index + 1, known, List.of(known.split("\\.")), List.of(), "", "", inUrl, false, true));
            }
            return;
        }
        int dash = pod.lastIndexOf('-');
        boolean numbered = dash > 0 && Names.isDecimal(pod.substring(dash + 1), 9);
        boolean listed = pod.charAt(0) == '_' || listsMembers;
        boolean port = colon >= 0 && Names.isDecimal(token.substring(colon + 1), 5);
        boolean service = dot < 0 ? inUrl || port : host.contains(".svc");
        if (numbered || listed || service) {
            words.add(new Word(
                    index,
                    host,
                    List.of(host.split("\\.")),
                    colon < 0 ? List.of() : List.of(token.substring(colon + 1).split(":")),
                    port ? token.substring(colon + 1) : "",
                    numbered ? pod.substring(0, dash) : "",
                    inUrl,
                    listed,
                    listed || service || dot > 0));
        }
    }

    private static boolean listsMembers(String variable) {
        String upper = variable.toUpperCase(Locale.ROOT);
        for (String part : LISTS) {
            if (upper.contains(part)) {
                return true;
            }
        }
        return false;
    }
}
