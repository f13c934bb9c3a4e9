package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.util.JavacTask;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import kvstore.bench.process.ScratchDirectory;
import org.jspecify.annotations.Nullable;

/** Compiles Java sources in-process, to keep interactive commands fast. */
public final class Compilation {
    private static final int MAX_ERRORS = 10;

    private Compilation() {}

    /**
     * Compiles the given sources.
     *
     * @param relativeTo the base directory for file names in error messages
     * @return the errors as {@code file:line: message}; empty on success
     */
    public static List<String> compile(Collection<Path> sources, List<Path> classPath, Path into, Path relativeTo)
            throws IOException {
        return compile(ToolProvider.getSystemJavaCompiler(), sources, List.of(), classPath, into, relativeTo);
    }

    /**
     * Compiles the given sources and the sources they depend on.
     *
     * @param sourcePath directories searched for the sources of referenced classes
     * @see #compile(Collection, List, Path, Path)
     */
    static List<String> compileWithNeeded(
            Collection<Path> sources, List<Path> sourcePath, List<Path> classPath, Path into, Path relativeTo)
            throws IOException {
        return compile(ToolProvider.getSystemJavaCompiler(), sources, sourcePath, classPath, into, relativeTo);
    }

    /** @param available the system compiler, or {@code null} on a JRE */
    static List<String> compile(
            @Nullable JavaCompiler available,
            Collection<Path> sources,
            List<Path> sourcePath,
            List<Path> classPath,
            Path into,
            Path relativeTo)
            throws IOException {
        JavaCompiler compiler = required(available);
        Files.createDirectories(into);
        DiagnosticCollector<JavaFileObject> messages = new DiagnosticCollector<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(messages, Locale.ENGLISH, UTF_8)) {
            List<String> options = List.of(
                    "-proc:none",
                    "-nowarn",
                    "-g",
                    "--release",
                    "25",
                    "-d",
                    into.toString(),
                    "-sourcepath",
                    joined(sourcePath),
                    "-cp",
                    joined(classPath));
            boolean compiled = compiler.getTask(
                            null, files, messages, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call();
            return compiled ? List.of() : errors(messages, relativeTo);
        }
    }

    /** Returns a task that parses source text. Syntax errors are left for the next compilation to report. */
    static JavacTask parser(JavaCompiler compiler, String source) {
        JavaFileObject file =
                new SimpleJavaFileObject(URI.create("string:///Source.java"), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return source;
                    }
                };
        return (JavacTask)
                compiler.getTask(null, null, new DiagnosticCollector<>(), List.of("-proc:none"), null, List.of(file));
    }

    /** Creates a temporary directory for class files. */
    static ScratchDirectory scratch() throws IOException {
        return ScratchDirectory.in(Path.of(System.getProperty("java.io.tmpdir")), "learn");
    }

    /** Formats the first compiler errors below a heading. */
    static List<String> report(String heading, List<String> errors) {
        List<String> lines = new ArrayList<>(List.of(heading));
        errors.stream().limit(MAX_ERRORS).forEach(error -> error.lines().forEach(line -> lines.add("  " + line)));
        if (errors.size() > MAX_ERRORS) {
            lines.add("  and " + (errors.size() - MAX_ERRORS) + " more");
        }
        return lines;
    }

    /** Returns the JDK's compiler, or throws an {@link IOException} on a JRE. */
    static JavaCompiler systemCompiler() throws IOException {
        return required(ToolProvider.getSystemJavaCompiler());
    }

    private static JavaCompiler required(@Nullable JavaCompiler compiler) throws IOException {
        if (compiler == null) {
            throw new IOException(
                    "this Java has no compiler; a JDK is needed, not a JRE: install one and set JAVA_HOME to it");
        }
        return compiler;
    }

    private static String joined(List<Path> paths) {
        return paths.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static List<String> errors(DiagnosticCollector<JavaFileObject> messages, Path relativeTo) {
        List<String> errors = new ArrayList<>();
        for (Diagnostic<? extends JavaFileObject> message : messages.getDiagnostics()) {
            if (message.getKind() == Diagnostic.Kind.ERROR) {
                String place = message.getSource() == null
                        ? ""
                        : relativeTo.relativize(Path.of(message.getSource().toUri())) + ":" + message.getLineNumber()
                                + ": ";
                errors.add(place + message.getMessage(Locale.ENGLISH));
            }
        }
        return errors;
    }
}
