package kvstore.course.launch;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.cli.terminal.Environment;
import kvstore.course.learn.StudentCode;
import kvstore.course.learn.Watchdog;
import kvstore.course.learn.Week;
import org.jspecify.annotations.Nullable;

/**
 * The code that processes run: the reference code, or a compiled working copy. A directory records its working copy in
 * the file {@code MINE}, so that a restart compiles that copy again.
 *
 * @param copy {@code null} for the reference code
 * @param hasOwnShard whether the state machine of week 9's groups is the student's
 * @param javaOptions further options for the JVMs of a {@link Deployment}
 */
public record Program(@Nullable Path copy, String classPath, boolean hasOwnShard, List<String> javaOptions) {
    private static final String MINE = "MINE";

    /** Marks a directory in which a copy of week 10 has run on our week 9. */
    private static final String OUR_SHARD = "OUR_SHARD";

    private Program(Path copy, String classPath, StudentCode code) throws IOException {
        this(copy.toRealPath(), classPath, code.hasCompiled(Week.WEEK9), List.of());
    }

    /**
     * Compiles the code for the processes in a directory.
     *
     * @param week the week of the copy; a recorded copy may be of either Raft week
     * @param requested the copy that {@code --mine} selects; {@code null} for the code of the previous start
     */
    public static Program of(Week week, Path directory, @Nullable Path requested, Environment environment)
            throws IOException {
        Path copy = requested == null ? recordedIn(directory) : requested;
        if (copy == null) {
            return reference();
        }
        if (requested == null) {
            environment.err().println("Using --mine, as before; to run our code, delete " + directory.resolve(MINE));
        }
        StudentCode code = new StudentCode(environment);
        String classPath = requested == null && week.hasNodes() ? code.raftClassPath(copy) : code.classPath(week, copy);
        return new Program(copy, classPath, code);
    }

    /** Returns our code. */
    public static Program reference() {
        return new Program(null, System.getProperty("java.class.path"), false, List.of());
    }

    /** Compiles the student's copy of a week. */
    public static Program of(Week week, StudentCode code) throws IOException {
        String classPath = code.classPath(week, code.directory(week));
        return new Program(code.directory(week), classPath, code);
    }

    /** Compiles the student's latest Raft node. */
    public static Program ofOwnRaft(Environment environment) throws IOException {
        StudentCode code = new StudentCode(environment);
        Path copy = code.raftCopy();
        String classPath = code.raftClassPath(copy);
        return new Program(copy, classPath, code);
    }

    /** Returns the same code with further JVM options. */
    public Program with(List<String> options) {
        return new Program(
                copy,
                classPath,
                hasOwnShard,
                Stream.concat(javaOptions.stream(), options.stream()).toList());
    }

    private static @Nullable Path recordedIn(Path directory) throws IOException {
        Path file = directory.resolve(MINE);
        return Files.exists(file) ? Path.of(Files.readString(file).strip()) : null;
    }

    boolean isRecordedIn(Path directory) throws IOException {
        return Objects.equals(copy, recordedIn(directory));
    }

    /** Returns whether the student's shard would replace ours, which the directory has run so far. */
    boolean replacesOurShardIn(Path directory) throws IOException {
        return hasOwnShard && (recordedIn(directory) == null || Files.exists(directory.resolve(OUR_SHARD)));
    }

    /** Records whose shard writes the logs of the directory's groups. */
    void recordShardIn(Path directory) throws IOException {
        if (hasOwnShard) {
            Files.deleteIfExists(directory.resolve(OUR_SHARD));
        } else if (copy != null) {
            Deployment.publish(directory, OUR_SHARD, "");
        }
    }

    void recordIn(Path directory) throws IOException {
        if (copy != null) {
            Deployment.publish(directory, MINE, copy + "\n");
        }
    }

    NodeProcesses launcher(Environment environment) {
        // The watchdog reports an exhausted heap with its stack trace. The student's libraries have no logging
        // provider.
        String options = "-XX:-ExitOnOutOfMemoryError -XX:OnOutOfMemoryError:= -Dslf4j.internal.verbosity=ERROR "
                + Objects.requireNonNullElse(environment.variable("KV_JAVA_OPTS"), "");
        return NodeProcesses.of(classPath, copy == null ? System.getProperty("kv.archive", "") : "", options)
                .withJavaOptions(javaOptions)
                .withMainClass(Watchdog.class);
    }

    /** Returns the command that runs a main class in a short-lived child process. */
    public List<String> command(Class<?> main, String argument) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return List.of(
                java,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "-cp",
                classPath,
                Watchdog.class.getName(),
                main.getName(),
                argument);
    }

    /** Runs a main class in this process, so that signals reach it. A failure terminates the process. */
    public void runHere(Class<?> main, String... arguments) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        // Never closed, because the program's threads may load classes until the process exits.
        ClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        Thread.currentThread().setContextClassLoader(loader);
        Object words =
                Stream.concat(Stream.of(main.getName()), Stream.of(arguments)).toArray(String[]::new);
        try {
            loader.loadClass(Watchdog.class.getName())
                    .getMethod("main", String[].class)
                    .invoke(null, words);
        } catch (ReflectiveOperationException e) {
            throw new IOException("cannot load " + main.getName() + " from " + classPath, e);
        }
    }
}
