package kvstore.cluster.state;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import kvstore.CorruptionException;
import kvstore.io.Disk;
import org.slf4j.LoggerFactory;

/**
 * A small checksummed file with a copy, {@code <name>.copy}, that is read if the original is corrupt or missing. An
 * intact original always wins, because it is written first, and because releases before 0.6.0 do not update the copy.
 *
 * <p>Writes must not run concurrently.
 */
public final class MirroredFile<T> {
    @FunctionalInterface
    public interface Decoder<T> {
        /** Decodes a file. Only a {@link CorruptionException} lets the copy be read instead. */
        T decode(Path file, byte[] content) throws IOException;
    }

    private final SmallFile original;
    private final SmallFile copy;
    private final Function<T, byte[]> encoder;
    private final Decoder<T> decoder;

    public MirroredFile(Path path, Disk disk, Function<T, byte[]> encoder, Decoder<T> decoder) {
        this.original = new SmallFile(path, disk);
        this.copy = new SmallFile(path.resolveSibling(path.getFileName() + ".copy"), disk);
        this.encoder = encoder;
        this.decoder = decoder;
    }

    public boolean exists() throws IOException {
        return original.exists() || copy.exists();
    }

    /**
     * Returns the value, or empty if neither file exists. Writes nothing.
     *
     * @throws CorruptionException if neither file is intact
     */
    public Optional<T> read() throws IOException {
        if (!original.exists()) {
            return copy.exists() ? Optional.of(decode(copy)) : Optional.empty();
        }
        try {
            return Optional.of(decode(original));
        } catch (CorruptionException damage) {
            if (!isIntact(copy)) {
                throw damage;
            }
            return Optional.of(decode(copy));
        }
    }

    /** Stores a value durably in both files. */
    public void write(T value) throws IOException {
        byte[] content = encoder.apply(value);
        original.update(content);
        copy.update(content);
    }

    /** Rewrites each file that lacks the current value or format, if the disk permits. */
    public void repair(T current) throws IOException {
        if (copy.exists() && !(isIntact(original) && isIntact(copy))) {
            LoggerFactory.getLogger(MirroredFile.class)
                    .warn(
                            "repairing the corrupt or missing file {}; check the disk",
                            (isIntact(copy) ? original : copy).path());
        }
        byte[] content = encoder.apply(current);
        original.tryUpdate(content);
        copy.tryUpdate(content);
    }

    /** Removes both files durably. */
    public void remove() throws IOException {
        copy.remove();
        original.remove();
    }

    private boolean isIntact(SmallFile file) throws IOException {
        try {
            var _ = decode(file);
            return true;
        } catch (CorruptionException e) {
            return false;
        }
    }

    private T decode(SmallFile file) throws IOException {
        return decoder.decode(file.path(), file.read());
    }
}
