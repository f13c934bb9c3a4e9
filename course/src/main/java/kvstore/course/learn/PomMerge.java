package kvstore.course.learn;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Merges POMs element by element, because their lines are too similar to be aligned. An XML library would not do: it
 * rewrites quotes, entities and the space inside tags, whereas this keeps the student's text.
 */
final class PomMerge {
    /** Text, followed by a comment, a declaration or a tag, or by the end of the file. */
    private static final Pattern TOKEN =
            Pattern.compile("(?s)\\G([^<]*)(<!--.*?-->|<\\?.*?\\?>|<(/?)([\\w.:-]+)[^<>]*?(/?)>|\\z)");

    /** The elements that occur in lists, and the children that tell them apart. */
    private static final Set<String> ITEMS = Set.of("dependency", "exclusion", "plugin", "execution", "profile");

    private static final Set<String> IDENTIFIERS = Set.of("artifactId", "id", "type", "classifier");

    private PomMerge() {}

    /**
     * An element or a comment.
     *
     * @param start the opening tag, with the whitespace before it
     * @param end the text after the last child, and the closing tag
     */
    private record Node(String name, String start, List<Node> children, String end) {
        String text() {
            return start + children.stream().map(Node::text).collect(Collectors.joining()) + end;
        }

        boolean isSameAs(@Nullable Node other) {
            return other != null
                    && text().replaceAll("\\s", "").equals(other.text().replaceAll("\\s", ""));
        }

        String identity() {
            return name
                    + children.stream()
                            .filter(child -> ITEMS.contains(name) && IDENTIFIERS.contains(child.name))
                            .map(child -> child.end)
                            .sorted()
                            .toList();
        }
    }

    /**
     * Applies the changes from {@code base} to {@code newer} to {@code own}, which wins where both have changed a value.
     * Empty if a text is not well-formed.
     */
    static Optional<String> of(String base, String own, String newer) {
        Node from = parse(base);
        Node mine = parse(own);
        Node to = parse(newer);
        return from == null || mine == null || to == null
                ? Optional.empty()
                : Optional.of(combine(from, mine, to).text());
    }

    private static @Nullable Node merge(@Nullable Node base, @Nullable Node own, @Nullable Node newer) {
        if (own == null) {
            return base == null ? newer : null;
        }
        if (own.isSameAs(base)) {
            return newer;
        }
        if (own.children.isEmpty() || (newer == null && ITEMS.contains(own.name))) {
            return own;
        }
        return combine(base, own, newer);
    }

    /** Merges the children, in the newer order. One that only {@code own} has stays after its predecessor. */
    private static Node combine(@Nullable Node base, Node own, @Nullable Node newer) {
        Map<String, Node> from = childrenOf(base);
        Map<String, Node> mine = childrenOf(own);
        Map<String, Node> to = childrenOf(newer);
        List<String> keys = new ArrayList<>(to.keySet());
        int next = 0;
        for (String key : mine.keySet()) {
            if (!keys.contains(key)) {
                keys.add(next, key);
            }
            next = keys.indexOf(key) + 1;
        }
        List<Node> children = new ArrayList<>();
        for (String key : keys) {
            Optional.ofNullable(merge(from.get(key), mine.get(key), to.get(key)))
                    .ifPresent(children::add);
        }
        return new Node(own.name, own.start, children, own.end);
    }

    private static Map<String, Node> childrenOf(@Nullable Node parent) {
        Map<String, Node> children = new LinkedHashMap<>();
        for (Node child : parent == null ? List.<Node>of() : parent.children) {
            String key = child.identity();
            while (children.containsKey(key)) {
                key += "'";
            }
            children.put(key, child);
        }
        return children;
    }

    private static @Nullable Node parse(String pom) {
        return parse(TOKEN.matcher(pom), "", "");
    }

    /** Reads the rest of an element, or of the document if the name is empty. Returns null if it is malformed. */
    private static @Nullable Node parse(Matcher token, String name, String start) {
        List<Node> children = new ArrayList<>();
        while (token.find()) {
            String tag = token.group(4);
            if (token.group(2).isEmpty() || "/".equals(token.group(3))) {
                return name.equals(tag == null ? "" : tag) ? new Node(name, start, children, token.group()) : null;
            }
            if (!token.group(1).isBlank()) {
                return null;
            }
            Node child = tag == null || !token.group(5).isEmpty()
                    ? new Node(tag == null ? token.group(2) : tag, token.group(), List.of(), "")
                    : parse(token, tag, token.group());
            if (child == null) {
                return null;
            }
            children.add(child);
        }
        return null;
    }
}
