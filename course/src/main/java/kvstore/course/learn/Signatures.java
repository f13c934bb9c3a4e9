package kvstore.course.learn;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;

/**
 * Reduces a source file to its declarations by replacing method bodies with stubs. Fields, constructors and Javadoc are
 * kept, and so are empty methods and methods that contain only another week's exercises.
 */
final class Signatures {
    /** Matches the message of a stub. Group 1 is the class and method. */
    static final Pattern STUB = Pattern.compile("method (\\w+\\.\\w+)" + Task.NOT_DONE);

    private static final String MARKER = "// exercise week";

    private final Week week;
    private final String source;
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final Predicate<String> isWanted;
    private final StringBuilder result = new StringBuilder();

    /** The number of source characters that have been copied or replaced. */
    private int consumed;

    private Signatures(
            Week week, String source, CompilationUnitTree unit, SourcePositions positions, Predicate<String> isWanted) {
        this.isWanted = isWanted;
        this.week = week;
        this.source = source;
        this.unit = unit;
        this.positions = positions;
    }

    /** Returns the source with stubs in place of its method bodies. */
    static String of(JavaCompiler compiler, Week week, String source) throws IOException {
        return of(compiler, week, source, stub -> true);
    }

    /** @param isWanted selects among the stubs; the other methods keep their bodies, without markers */
    static String of(JavaCompiler compiler, Week week, String source, Predicate<String> isWanted) throws IOException {
        JavacTask parser = Compilation.parser(compiler, source);
        CompilationUnitTree unit = parser.parse().iterator().next();
        Signatures signatures =
                new Signatures(week, source, unit, Trees.instance(parser).getSourcePositions(), isWanted);
        signatures.strip("", unit.getTypeDecls());
        return signatures
                .result
                .append(source, signatures.consumed, source.length())
                .toString();
    }

    private void strip(String owner, List<? extends Tree> members) {
        for (Tree member : members) {
            if (member instanceof ClassTree type) {
                strip(type.getSimpleName().toString(), type.getMembers());
            } else if (member instanceof MethodTree method
                    && method.getReturnType() != null
                    && method.getBody() != null) {
                strip(owner, method);
            }
        }
    }

    private void strip(String owner, MethodTree method) {
        BlockTree body = method.getBody();
        int begin = (int) positions.getStartPosition(unit, body);
        int end = (int) positions.getEndPosition(unit, body);
        String text = source.substring(begin, end);
        boolean ofAnotherWeek = text.contains(MARKER) && !text.contains("// exercise " + week + "/");
        if (body.getStatements().isEmpty() || ofAnotherWeek) {
            return;
        }
        String lastLine = source.substring(source.lastIndexOf('\n', end - 1) + 1, end);
        String indentation =
                " ".repeat(lastLine.length() - lastLine.stripLeading().length());
        String stub = "throw new UnsupportedOperationException(\"method " + owner + "." + method.getName()
                + Task.NOT_DONE + "\");";
        result.append(source, consumed, begin)
                .append(
                        isWanted.test(stub)
                                ? "{\n" + indentation + "    " + stub + "\n" + indentation + "}"
                                : text.replaceAll(" *// exercise .*\n", ""));
        consumed = end;
    }
}
