package kvstore.bench.clusters;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the version of a peer's program, so that its results can name it. */
public final class ProgramVersion {
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");

    private ProgramVersion() {}

    /** Returns the first version number that a program on the path prints for {@code --version}. */
    public static String of(String program) throws IOException {
        Process process = new ProcessBuilder(program, "--version")
                .redirectErrorStream(true)
                .start();
        try (InputStream output = process.getInputStream()) {
            String text = new String(output.readAllBytes(), StandardCharsets.UTF_8);
            Matcher version = VERSION.matcher(text);
            if (!version.find()) {
                throw new IOException(program + " --version printed no version: " + text.strip());
            }
            return version.group();
        }
    }
}
