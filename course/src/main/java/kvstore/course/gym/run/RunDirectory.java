package kvstore.course.gym.run;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.base.FileTree;

/**
 * The output directory of a run. It contains {@code messages.log} and, for each node such as {@code n1}, a working
 * directory of that name and {@code n1.log} with its standard error. The file {@code GYM} lists these, so that the next
 * run deletes them and nothing else.
 */
public final class RunDirectory implements Closeable {
    private static final String LIST = "GYM";
    private static final String FIRST_LINE = "The files of a run of kv gym; the next run removes them:";
    private static final int LAST_BYTES = 1 << 16;
    private static final Pattern JAVA_CALL = Pattern.compile("\\s+(at .*|\\.\\.\\. [0-9]+ more)");
    private static final Pattern OWN = Pattern.compile("[A-Za-z0-9-]+(\\.log)?");

    private final Path path;
    private final FileChannel lock;

    private RunDirectory(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /**
     * Locks a directory that is new, empty or from an earlier run, and deletes that run's files.
     *
     * @throws IOException if the directory has other contents, or is in use by another run
     */
    public static RunDirectory open(Path path, List<String> nodes) throws IOException {
        Path list = path.resolve(LIST);
        if (Files.exists(path) && !isOfEarlierRun(list) && !isEmpty(path)) {
            throw new IOException(
                    path + " has other files than those of an earlier run; name a new directory with --into");
        }
        Files.createDirectories(path);
        RunDirectory directory = new RunDirectory(path, lock(list));
        directory.replace(list, nodes);
        return directory;
    }

    private static boolean isOfEarlierRun(Path list) throws IOException {
        return Files.isRegularFile(list) && Files.readString(list).startsWith(FIRST_LINE);
    }

    private static boolean isEmpty(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return false;
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.findAny().isEmpty();
        }
    }

    private static FileChannel lock(Path list) throws IOException {
        FileChannel channel = FileChannel.open(list, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (!isLocked(channel)) {
            channel.close();
            throw new IOException("another kv gym runs in " + list.getParent()
                    + "; wait for its end, or name another directory with --into");
        }
        return channel;
    }

    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false; // held by another run in this process
        }
    }

    private void replace(Path list, List<String> nodes) throws IOException {
        for (String line : Files.readAllLines(list)) {
            if (OWN.matcher(line).matches()) {
                FileTree.delete(path.resolve(line));
            }
        }
        List<String> files = Stream.concat(
                        Stream.of(FIRST_LINE, messages().toFile().getName()),
                        nodes.stream().flatMap(node -> Stream.of(node, node + ".log")))
                .toList();
        Files.write(list, files);
        for (String node : nodes) {
            Files.createDirectory(of(node));
        }
    }

    /** The log of all messages of the run. */
    public Path messages() {
        return path.resolve("messages.log");
    }

    /** The node's working directory. */
    Path of(String node) {
        return path.resolve(node);
    }

    /** The file that captures the node's standard error. */
    public Path errors(String node) {
        return path.resolve(node + ".log");
    }

    /** Returns the last lines of a node's standard error, omitting Java stack frames. */
    List<String> lastErrors(String node, int count) throws IOException {
        try (FileChannel file = FileChannel.open(errors(node))) {
            file.position(Math.max(0, file.size() - LAST_BYTES));
            List<String> lines = new String(Channels.newInputStream(file).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !JAVA_CALL.matcher(line).matches())
                    .toList();
            return lines.subList(Math.max(0, lines.size() - count), lines.size());
        }
    }

    /** Releases the lock. The files are kept. */
    @Override
    public void close() throws IOException {
        lock.close();
    }
}
