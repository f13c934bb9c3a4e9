package kvstore.course.learn;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;

/** Replaces files so that an interruption leaves either the old or the new contents. */
final class AtomicFile {
    private AtomicFile() {}

    static void write(Path file, byte[] contents) throws IOException {
        Path temporary = Files.createDirectories(file.getParent()).resolve(".update-" + UUID.randomUUID());
        try {
            try (FileOutputStream out = new FileOutputStream(temporary.toFile())) {
                out.write(contents);
                out.getFD().sync();
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
