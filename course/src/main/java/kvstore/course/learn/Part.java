package kvstore.course.learn;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One region of an exercise, identified by its method, so that it can be found in another version of the sources.
 *
 * @param owner the nested classes around the method; empty in the top-level class, whose name is that of the file
 * @param parameters the method's parameter types
 */
record Part(Region region, String owner, String method, String parameters, List<String> body) {
    private static final Pattern STUB =
            Pattern.compile("(?d)// .*\\.\n// Read .*\\.\nthrow new \\w+\\(\".*" + Task.NOT_DONE + "\"\\);");

    /** What two versions of a part have in common, strictest first. Position is never enough. */
    private static final List<Function<Part, List<?>>> IDENTITIES = List.of(
            part -> List.of(part.task(), part.signature(), Layout.ignore(part.body)),
            part -> List.of(part.task(), part.signature()),
            part -> List.of(part.task(), part.method, part.parameters), // in another class
            part -> List.of(part.task(), part.method), // with other parameters
            part -> List.of(part.task(), Layout.ignore(part.body)), // in a renamed method
            part -> List.of(part.signature(), Layout.ignore(part.body))); // in a renamed exercise

    /** Returns the week's parts in a normalized source, in order; empty if the markers are unbalanced. */
    static List<Part> in(Week week, String source) throws IOException {
        List<String> lines = Exercises.lines(source);
        List<Region> regions = Markers.ifBalanced(week, lines);
        if (regions.isEmpty()) {
            return List.of();
        }
        // An unfinished solution must not confuse the parser, and neither must raw text outside ASCII.
        List<String> skeleton = new ArrayList<>(lines);
        regions.forEach(region -> Collections.fill(region.in(skeleton), ""));
        JavacTask parser = Compilation.parser(
                Compilation.systemCompiler(), String.join("\n", skeleton).replaceAll("[^\\p{ASCII}]", "x"));
        CompilationUnitTree unit = parser.parse().iterator().next();
        SourcePositions positions = Trees.instance(parser).getSourcePositions();
        List<Part> parts = new ArrayList<>();
        for (Region region : regions) {
            long offset = unit.getLineMap().getStartPosition(region.begin());
            Predicate<Tree> encloses = tree ->
                    positions.getStartPosition(unit, tree) <= offset && offset < positions.getEndPosition(unit, tree);
            parts.add(locate(region, List.copyOf(region.in(lines)), unit, encloses));
        }
        return List.copyOf(parts);
    }

    private static Part locate(Region region, List<String> body, CompilationUnitTree unit, Predicate<Tree> encloses) {
        List<String> classes = new ArrayList<>();
        Tree member = unit.getTypeDecls().stream().filter(encloses).findFirst().orElse(null);
        while (member instanceof ClassTree type) {
            classes.add(type.getSimpleName().toString());
            member = type.getMembers().stream().filter(encloses).findFirst().orElse(null);
        }
        String owner = classes.stream().skip(1).collect(Collectors.joining("."));
        if (member instanceof MethodTree method) {
            String parameters = method.getParameters().stream()
                    .map(parameter -> String.valueOf(parameter.getType()))
                    .collect(Collectors.joining(","));
            return new Part(region, owner, method.getName().toString(), parameters, body);
        }
        return new Part(region, owner, "", "", body);
    }

    /** Maps each part to its counterpart in another version. A part with none, or with an ambiguous one, is absent. */
    static Map<Part, Part> pair(Collection<Part> parts, Collection<Part> others) {
        Map<Part, Part> pairs = new HashMap<>();
        for (Function<Part, List<?>> identity : IDENTITIES) {
            Map<List<?>, List<Part>> candidates =
                    others.stream().filter(part -> !pairs.containsValue(part)).collect(Collectors.groupingBy(identity));
            Map<List<?>, List<Part>> unpaired =
                    parts.stream().filter(part -> !pairs.containsKey(part)).collect(Collectors.groupingBy(identity));
            unpaired.forEach((key, group) -> {
                List<Part> found = candidates.getOrDefault(key, List.of());
                if (found.size() == group.size() && isOneMethod(group) && isOneMethod(found)) {
                    for (int i = 0; i < group.size(); i++) {
                        pairs.put(group.get(i), found.get(i));
                    }
                }
            });
        }
        return pairs;
    }

    private static boolean isOneMethod(List<Part> parts) {
        return parts.stream().map(Part::signature).distinct().count() == 1;
    }

    /** Returns a source with other bodies in some of its parts. */
    static String replace(String source, Map<Part, List<String>> bodies) {
        List<String> lines = new ArrayList<>(Exercises.lines(source));
        bodies.entrySet().stream() // backwards, because a replacement moves the regions after it
                .sorted(Comparator.comparingInt(entry -> -entry.getKey().region.begin()))
                .forEachOrdered(entry -> entry.getKey().region.replace(lines, entry.getValue()));
        return String.join("\n", lines);
    }

    String task() {
        return region.task();
    }

    boolean isStub() {
        return STUB.matcher(String.join("\n", Layout.ignore(body))).matches();
    }

    /** Compares the code, apart from whitespace. */
    boolean hasBodyOf(Part other) {
        return Layout.ignore(body).equals(Layout.ignore(other.body));
    }

    String signature() {
        return owner + "." + method + "(" + parameters + ")";
    }
}
