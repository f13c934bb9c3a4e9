package kvstore.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;

/**
 * Simulates per-node machines with failing disks and suspend-related clock drift. The nodes are processes on one real
 * machine; a preloaded library, {@code machine.c}, injects the faults.
 */
final class Machines {
    private static final int MAX_NODES = 20;
    private static final int PAGE = 4_096;

    // The layout of struct machine: five numbers, the files, and the rules.
    private static final int SUSPENDED_SECONDS = 0;
    private static final int FSYNC_MILLIS = 8;
    private static final int FULL = 16;
    private static final int FAILING = 24;
    private static final int UNMAPPED = 32;
    private static final int FIRST_FILE = 40;
    private static final int FILE_BYTES = 512;
    private static final int FILES = 32;
    private static final int PATH = 16;
    private static final int FIRST_RULE = FIRST_FILE + FILES * FILE_BYTES;
    private static final int RULES = 4;

    private final Path directory;
    private final Path library;

    private Machines(Path directory, Path library) {
        this.directory = directory;
        this.library = library;
    }

    /** A temporary disk fault. */
    enum Trouble {
        SLOW(FSYNC_MILLIS, 1_200), // longer than the election timeout
        FULL(Machines.FULL, 1),
        FAILING(Machines.FAILING, 1);

        private final int offset;
        private final long value;

        Trouble(int offset, long value) {
            this.offset = offset;
            this.value = value;
        }
    }

    /** Returns empty, with a message, if there is no C compiler. */
    static Optional<Machines> in(Path directory) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        Path source = directory.resolve("machine.c");
        Path library = directory.resolve("machine.so");
        try (InputStream resource = Objects.requireNonNull(Machines.class.getResourceAsStream("machine.c"))) {
            Files.copy(resource, source);
        }
        try {
            Process compiler = new ProcessBuilder(
                            "gcc", "-O1", "-shared", "-fPIC", "-o", library.toString(), source.toString(), "-ldl")
                    .redirectErrorStream(true)
                    .start();
            String said = new String(compiler.getInputStream().readAllBytes(), UTF_8);
            if (compiler.waitFor() != 0) {
                throw new IOException(said.strip());
            }
        } catch (IOException e) {
            System.out.println("SKIPPED: disks that fail and machines that are suspended because " + e.getMessage());
            return Optional.empty();
        }
        Machines machines = new Machines(directory, library);
        for (int node = 1; node <= MAX_NODES; node++) {
            try (RandomAccessFile file =
                    new RandomAccessFile(machines.file(node).toFile(), "rw")) {
                file.setLength(FIRST_RULE + RULES * DiskRule.BYTES);
            }
        }
        return Optional.of(machines);
    }

    /** Returns the environment variables for processes that start nodes. */
    Map<String, String> variables() {
        return Map.of("LD_PRELOAD", library.toString(), "KV_MACHINES", directory.toString());
    }

    private Path file(int node) {
        return directory.resolve("n" + node);
    }

    private ByteBuffer of(int node) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(this.file(node).toFile(), "rw")) {
            MappedByteBuffer all = file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, file.length());
            return all.order(ByteOrder.nativeOrder());
        }
    }

    void begin(Trouble trouble, int node) throws IOException {
        of(node).putLong(trouble.offset, trouble.value);
    }

    void end(Trouble trouble, int node) throws IOException {
        of(node).putLong(trouble.offset, 0);
    }

    /** Makes all nodes read the tables that they open from now on with system calls, to which rules apply. */
    void unmapTables() throws IOException {
        for (int node = 1; node <= MAX_NODES; node++) {
            of(node).putLong(UNMAPPED, 1);
        }
    }

    /** Applies an effect to a node's calls whose path matches a pattern of {@code fnmatch}. */
    DiskRule onCalls(int node, DiskRule.Call call, String pattern, DiskRule.Effect effect) throws IOException {
        return DiskRule.onCalls(unusedRule(node), call, pattern, effect);
    }

    /** Applies an effect to a node's reads that include a byte. */
    DiskRule onReads(int node, FileByte place, DiskRule.Effect effect) throws IOException {
        return DiskRule.onReads(unusedRule(node), place, effect);
    }

    private ByteBuffer unusedRule(int node) throws IOException {
        ByteBuffer machine = of(node);
        for (int i = 0; i < RULES; i++) {
            ByteBuffer rule = machine.slice(FIRST_RULE + i * DiskRule.BYTES, DiskRule.BYTES)
                    .order(machine.order());
            if (DiskRule.isUnused(rule)) {
                return rule;
            }
        }
        throw new IllegalStateException("all rules of a machine are in use: node=" + node);
    }

    /** Simulates a suspend, during which only the wall clock advances. */
    void suspended(int node, long seconds) throws IOException {
        ByteBuffer machine = of(node);
        machine.putLong(SUSPENDED_SECONDS, machine.getLong(SUSPENDED_SECONDS) + seconds);
    }

    /** Returns whether a log of the node has writes that are not yet fsynced. */
    boolean hasUnsynced(int node) throws IOException {
        ByteBuffer machine = of(node);
        boolean found = false;
        for (int file = FIRST_FILE; file < FIRST_FILE + FILES * FILE_BYTES; file += FILE_BYTES) {
            found |= machine.getLong(file) < machine.getLong(file + Long.BYTES);
        }
        return found;
    }

    /**
     * Simulates a power cut on the log of a node that was just killed: any page written since the last fsync may be
     * lost.
     *
     * @return the number of lost pages
     */
    int losePages(int node, Random random) throws IOException {
        ByteBuffer machine = of(node);
        int lost = 0;
        for (int i = 0; i < FILES; i++) {
            int file = FIRST_FILE + i * FILE_BYTES;
            long from = machine.getLong(file);
            long to = machine.getLong(file + Long.BYTES);
            Path path = Path.of(text(machine, file + PATH));
            if (from < to && Files.exists(path)) {
                lost += losePages(path, from, to, random);
            }
            machine.putLong(file, to);
        }
        return lost;
    }

    private static String text(ByteBuffer machine, int offset) {
        StringBuilder text = new StringBuilder();
        for (int at = offset; machine.get(at) != 0; at++) {
            text.append((char) machine.get(at));
        }
        return text.toString();
    }

    /** The file was preallocated with zeros, so a lost page reads as zeros. */
    private static int losePages(Path path, long from, long to, Random random) throws IOException {
        int lost = 0;
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            long end = Math.min(to, file.length());
            long next;
            for (long at = from; at < end; at = next) {
                next = Math.min(end, (at / PAGE + 1) * PAGE);
                if (random.nextBoolean()) {
                    file.seek(at);
                    file.write(new byte[(int) (next - at)]);
                    lost++;
                }
            }
        }
        return lost;
    }
}
