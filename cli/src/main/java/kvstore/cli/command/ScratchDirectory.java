package kvstore.cli.command;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.base.OwnerMark;

/**
 * A private temporary directory for one backup, restore, recovery or check. It is deleted on close; if the process is
 * killed, the next such command of the same user deletes it.
 */
public final class ScratchDirectory implements Closeable {
    private static final String PREFIX = "kv-scratch-";
    private static final String JAVA_DEFAULT = "/tmp";

    private final Path path;
    private final OwnerMark mark;

    private ScratchDirectory(Path path, OwnerMark mark) {
        this.path = path;
        this.mark = mark;
    }

    public static ScratchDirectory create(CommandContext context) throws IOException {
        Path parent = parent(context);
        ScratchDirectory scratch;
        try {
            Path path = Files.createTempDirectory(parent, PREFIX);
            scratch = new ScratchDirectory(path, OwnerMark.on(path));
        } catch (IOException e) {
            throw new IOException(
                    "cannot create temporary files in " + parent + "; set TMPDIR to a writable directory", e);
        }
        scratch.mark.removeLeftOvers(PREFIX + "*", "a command", note -> context.note("kv: " + note));
        return scratch;
    }

    /** On Linux, Java ignores {@code TMPDIR}. A {@code java.io.tmpdir} other than the default takes precedence. */
    private static Path parent(CommandContext context) {
        String property = System.getProperty("java.io.tmpdir", JAVA_DEFAULT);
        String variable = context.environment().variable("TMPDIR");
        return Path.of(property.equals(JAVA_DEFAULT) && variable != null && !variable.isEmpty() ? variable : property);
    }

    public Path path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        try (mark) {
            mark.deleteDirectory();
        }
    }
}
