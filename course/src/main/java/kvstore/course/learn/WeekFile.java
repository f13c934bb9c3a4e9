package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;

/** Reads the per-week resource files of this package. */
final class WeekFile {
    private WeekFile() {}

    /** @param name such as {@code week1.tasks} */
    static String text(String name) throws IOException {
        try (InputStream in = open(name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    static InputStream open(String name) {
        InputStream in = WeekFile.class.getResourceAsStream(name);
        if (in == null) {
            throw new IllegalStateException("a file of a week is missing: name=" + name);
        }
        return in;
    }
}
