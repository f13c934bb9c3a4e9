package kvstore.docs;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * Runs the pages' {@code java} and {@code javac} commands inside {@link ResidentKv}. A cold compiler takes seconds, a
 * warm one a tenth of a second.
 */
final class ResidentJava {
    private static final String PROGRAM = "cli/target/kv.jar";
    private static final String SOURCE = ".java";

    /** Source text that marks a program as unsafe to run here, because it would terminate the resident JVM. */
    private static final List<String> ENDS_JAVA = List.of(".halt(", "\"kill ");

    private ResidentJava() {}

    static int javac(List<String> arguments) {
        return compiler().run(null, null, null, arguments.toArray(String[]::new));
    }

    /**
     * Runs a single-file program, as {@code java File.java} does.
     *
     * @return the exit status; empty for any other use of {@code java}, which needs a separate process
     */
    static Optional<Integer> java(List<String> arguments) throws IOException {
        boolean usesStore = arguments.size() > 2 && arguments.subList(0, 2).equals(List.of("-cp", PROGRAM));
        List<String> words = usesStore ? arguments.subList(2, arguments.size()) : arguments;
        if (!words.get(0).endsWith(SOURCE)
                || ENDS_JAVA.stream().anyMatch(Files.readString(Path.of(words.get(0)))::contains)) {
            return Optional.empty();
        }
        Path source = Path.of(words.get(0));
        Path classes = Files.createTempDirectory("program");
        try {
            int compiled = javac(List.of(
                    "-proc:none", "-cp", usesStore ? PROGRAM : "", "-d", classes.toString(), source.toString()));
            return Optional.of(
                    compiled == 0 ? run(source, classes, usesStore, words.subList(1, words.size())) : compiled);
        } finally {
            delete(classes);
        }
    }

    private static int run(Path source, Path classes, boolean usesStore, List<String> arguments) throws IOException {
        String name = String.valueOf(source.getFileName()).replace(SOURCE, "");
        ClassLoader above = usesStore ? ResidentJava.class.getClassLoader() : ClassLoader.getPlatformClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, above)) {
            Class<?> program = loader.loadClass(name);
            Constructor<?> constructor = program.getDeclaredConstructor();
            Method main = Stream.of(program.getDeclaredMethods())
                    .filter(method -> method.getName().equals("main"))
                    .findFirst()
                    .orElseThrow(NoSuchMethodException::new);
            constructor.setAccessible(true);
            main.setAccessible(true);
            Object[] parameters =
                    main.getParameterCount() == 0 ? new Object[0] : new Object[] {arguments.toArray(String[]::new)};
            main.invoke(constructor.newInstance(), parameters);
            return 0;
        } catch (InvocationTargetException e) {
            System.err.print("Exception in thread \"main\" ");
            e.getTargetException().printStackTrace();
            return 1;
        } catch (ReflectiveOperationException e) {
            throw new IOException("no program in " + source, e);
        }
    }

    private static JavaCompiler compiler() {
        return ToolProvider.getSystemJavaCompiler();
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
