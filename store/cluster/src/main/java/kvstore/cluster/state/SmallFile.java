package kvstore.cluster.state;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import kvstore.CorruptionException;
import kvstore.directory.CheckedText;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A file that is read whole and replaced atomically. After a crash it has either the old or the new content. */
public record SmallFile(Path path, Disk disk) {
    /** The advice for a corrupt file that has no intact copy. */
    public static final String REPLACE = "replace this node, for instance with 'kv cluster replace'";

    private static final Logger LOG = LoggerFactory.getLogger(SmallFile.class);
    private static final Pattern HINT = Pattern.compile("(.*)\n");
    private static final int MAX_HINT_BYTES = 256;

    public boolean exists() throws IOException {
        return disk.exists(path);
    }

    /** Returns the content, or an empty array if the file is missing. */
    public byte[] read() throws IOException {
        if (!exists()) {
            return new byte[0];
        }
        byte[] content = new byte[(int) disk.size(path)];
        try (ReadFile opened = disk.openRead(path)) {
            opened.read(0, content, 0, content.length);
        }
        return content;
    }

    /** Verifies the checksum of a {@link CheckedText}, and returns the lines before it. */
    public String readText() throws IOException {
        return CheckedText.decodeUtf8(path, read(), REPLACE);
    }

    /** Reads a hint: one checksummed line whose loss costs only time. A corrupt file is deleted and counts as absent. */
    public Optional<String> readHint() throws IOException {
        if (!exists()) {
            return Optional.empty();
        }
        try {
            return Optional.of(CheckedText.parts(path, CheckedText.read(disk, path, MAX_HINT_BYTES), HINT, "one line")
                    .group(1));
        } catch (CorruptionException e) {
            LOG.warn("{}; the file is not essential, and is deleted", e.getMessage());
            remove();
            return Optional.empty();
        }
    }

    /** Replaces the content with a {@linkplain #readHint hint}, durably. */
    public void writeHint(String line) throws IOException {
        write(CheckedText.encode(line + "\n"));
    }

    /** Replaces the content, durably. */
    public void write(byte[] content) throws IOException {
        Path directory = path.resolveSibling("");
        String name = path.getFileName().toString();
        Path temporary = directory.resolve(FileNames.temporary(name));
        if (disk.exists(temporary)) { // left by a crash
            disk.delete(temporary);
        }
        DataDirectory.publish(directory, disk, name, file -> file.append(content, 0, content.length));
    }

    /** Returns whether the file exists and has exactly this content. */
    public boolean holds(byte[] content) throws IOException {
        return exists() && Arrays.equals(read(), content);
    }

    /** Like {@link #write}, but skips unchanged content, which then needs no free space. */
    public void update(byte[] content) throws IOException {
        if (!holds(content)) {
            write(content);
        }
    }

    /**
     * Like {@link #update}, for content that is already durable in another file or format. Creates a missing
     * directory. Only logs a failure, so that a node can start on a full disk.
     */
    public void tryUpdate(byte[] content) {
        try {
            if (!holds(content)) {
                disk.createDirectories(path.resolveSibling(""));
                write(content);
            }
        } catch (IOException e) {
            LOG.warn("cannot update the redundant file {}; the next start retries: {}", path, e.getMessage());
        }
    }

    /** Removes the file, durably, if it is there. */
    public void remove() throws IOException {
        if (exists()) {
            disk.delete(path);
            disk.forceDirectory(path.resolveSibling(""));
        }
    }
}
