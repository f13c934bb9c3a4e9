package kvstore.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import kvstore.waiting.Eventually;

/**
 * An S3-compatible server on loopback that verifies signatures, run with {@code rclone serve s3}. It has a single
 * bucket, {@code backups}.
 */
public final class RcloneServer implements AutoCloseable {
    /** Where integration-tests/install-tools puts it. Debian's is too old to serve S3. */
    private static final Path PROGRAM = Path.of(System.getProperty("user.home"), ".cache/kvstore/rclone/bin/rclone");

    private static final Pattern STARTED = Pattern.compile("(http://127\\.0\\.0\\.1:[0-9]+)/");
    private static final String KEY = "key-of-a-test";
    private static final String SECRET = "secret-of-a-test";

    private final Process process;
    private final String endpoint;

    private RcloneServer(Process process, String endpoint) {
        this.process = process;
        this.endpoint = endpoint;
    }

    /** Starts the server. Skips the calling test, with a message, if rclone is not installed. */
    public static RcloneServer start(Path directory, String test) throws Exception {
        if (!Files.isExecutable(PROGRAM)) {
            Programs.skip(test, "there is no " + PROGRAM + "; integration-tests/install-tools installs it");
        }
        Files.createDirectories(directory.resolve("buckets/backups"));
        Path log = directory.resolve("rclone.log");
        Process process = new ProcessBuilder(
                        PROGRAM.toString(),
                        "serve",
                        "s3",
                        "--config=",
                        "--addr=127.0.0.1:0",
                        "--auth-key=" + KEY + "," + SECRET,
                        directory.resolve("buckets").toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            return new RcloneServer(process, Eventually.present(() -> endpointIn(log, process)));
        } catch (Exception | Error e) {
            process.destroyForcibly();
            throw e;
        }
    }

    private static Optional<String> endpointIn(Path log, Process process) throws IOException {
        if (!process.isAlive()) {
            throw new IOException("rclone has ended: " + Files.readString(log));
        }
        return STARTED.matcher(Files.readString(log)).results().findFirst().map(match -> match.group(1));
    }

    /** Returns every environment variable that the client reads, so that none is inherited from this machine. */
    public Map<String, String> variables() {
        return Map.of(
                "AWS_ENDPOINT_URL", endpoint,
                "AWS_ACCESS_KEY_ID", KEY,
                "AWS_SECRET_ACCESS_KEY", SECRET,
                "AWS_SESSION_TOKEN", "",
                "AWS_REGION", "");
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
