package kvstore.production.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import kvstore.io.Disk;
import kvstore.io.ReadFile;

/** SHA-256 of files, in hexadecimal. */
final class Sha256 {
    private static final int PIECE_BYTES = 1 << 20;

    private Sha256() {}

    static MessageDigest begin() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    static String text(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }

    static String of(Path path, Disk disk) throws IOException {
        MessageDigest digest = begin();
        byte[] piece = new byte[PIECE_BYTES];
        try (ReadFile file = disk.openRead(path)) {
            long size = file.size();
            for (long at = 0; at < size; at += piece.length) {
                int length = (int) Math.min(piece.length, size - at);
                file.read(at, piece, 0, length);
                digest.update(piece, 0, length);
            }
        }
        return text(digest);
    }
}
