package kvstore.lab.bugs;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Compiles source strings to bytecode in memory, against the class path of the running program. */
final class InMemoryCompiler {
    /**
     * Shared by all compilations, because indexing the jars takes longer than compiling one file. It stays open, like
     * the class path itself. Guarded by the class lock.
     */
    private static @Nullable JavaFileManager classPath;

    private InMemoryCompiler() {}

    /**
     * Compiles the sources.
     *
     * @param sources source text by file path
     * @return bytecode by class name, including nested classes
     */
    static synchronized Map<String, byte[]> compile(String bug, Map<String, String> sources) throws IOException {
        JavaCompiler compiler = Optional.ofNullable(ToolProvider.getSystemJavaCompiler())
                .orElseThrow(
                        () -> new BugNotPlantedException(bug, "this Java has no compiler; a JDK is needed, not a JRE"));
        DiagnosticCollector<JavaFileObject> messages = new DiagnosticCollector<>();
        Map<String, ByteArrayOutputStream> classes = new HashMap<>();
        if (classPath == null) {
            classPath = compiler.getStandardFileManager(null, null, null);
        }
        List<Source> units = sources.entrySet().stream()
                .map(source -> new Source(source.getKey(), withNamesOfLibraries(source.getValue())))
                .toList();
        List<String> options =
                List.of("-proc:none", "-nowarn", "-classpath", System.getProperty("java.class.path", ""));
        if (!compiler.getTask(null, new Classes(classPath, classes), messages, options, null, units)
                .call()) {
            throw new BugNotPlantedException(bug, "the changed source does not compile: " + errors(messages));
        }
        Map<String, byte[]> compiled = new HashMap<>();
        classes.forEach((name, bytes) -> compiled.put(name, bytes.toByteArray()));
        return compiled;
    }

    /** Rewrites imports to match {@code kv.jar}, which shades its libraries to avoid conflicts with applications. */
    private static String withNamesOfLibraries(String source) {
        return source.replace("import org.slf4j.", "import " + Logger.class.getPackageName() + ".");
    }

    private static String errors(DiagnosticCollector<JavaFileObject> messages) {
        return messages.getDiagnostics().stream()
                .filter(message -> message.getKind() == Diagnostic.Kind.ERROR)
                .map(Object::toString)
                .collect(Collectors.joining("; "));
    }

    /** A source file backed by a string. */
    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(String file, String text) {
            super(URI.create("memory:///" + file), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    /** Captures the compiler's class output in memory. */
    private static final class Classes extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, ByteArrayOutputStream> written;

        Classes(JavaFileManager files, Map<String, ByteArrayOutputStream> written) {
            super(files);
            this.written = written;
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            written.put(className, bytes);
            return new SimpleJavaFileObject(URI.create("memory:///" + className.replace('.', '/')), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return bytes;
                }
            };
        }
    }
}
