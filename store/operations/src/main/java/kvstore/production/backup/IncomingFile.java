package kvstore.production.backup;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.zip.CRC32C;
import kvstore.io.AppendFile;
import kvstore.io.Disk;

/** A file that is being received into a backup. Computes its CRC32C and SHA-256 while writing. */
final class IncomingFile implements Closeable {
    private final String name;
    private final Path path;
    private final AppendFile file;
    private final MessageDigest sha256 = Sha256.begin();
    private final CRC32C crc32c = new CRC32C();

    /** @param name the file's name in the store */
    IncomingFile(String name, Path path, Disk disk) throws IOException {
        this.name = name;
        this.path = path;
        if (disk.exists(path)) {
            disk.delete(path); // left by a failed transfer from another node
        }
        this.file = disk.create(path);
    }

    Path path() {
        return path;
    }

    void append(ByteString content) throws IOException {
        byte[] bytes = content.toByteArray();
        file.append(bytes, 0, bytes.length);
        sha256.update(bytes);
        crc32c.update(bytes, 0, bytes.length);
    }

    /** Returns whether the received bytes match the sender's checksum. */
    boolean has(int expectedCrc32c) {
        return (int) crc32c.getValue() == expectedCrc32c;
    }

    /** Fsyncs and closes the file. */
    Backup.StoredFile finish() throws IOException {
        file.force();
        file.close();
        return new Backup.StoredFile(name, file.size(), Sha256.text(sha256));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
