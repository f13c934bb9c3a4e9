package kvstore.course.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonSerializer;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.lang.reflect.ParameterizedType;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import kvstore.raft.trace.Findings;
import kvstore.raft.trace.Simulator;
import kvstore.raft.trace.Variant;

/**
 * Runs the simulator with a student's nodes in a child JVM, so that their output, exits and endless loops cannot affect
 * the caller. Requests and responses are lines of JSON.
 *
 * <p><b>Errors.</b> A method throws {@link NodesFailedException} if the nodes have ended the child JVM. Close the
 * simulator then.
 */
public final class ForkedSimulator implements Simulator, AutoCloseable {
    /** Encodes an {@link Optional} as an array of at most one element. */
    static final Gson JSON = new GsonBuilder()
            .registerTypeAdapter(Optional.class, (JsonSerializer<Optional<?>>)
                    (value, type, context) -> context.serialize(value.stream().toArray()))
            .registerTypeAdapter(Optional.class, (JsonDeserializer<Optional<?>>) (json, type, context) -> {
                JsonArray array = json.getAsJsonArray();
                return array.isEmpty()
                        ? Optional.empty()
                        : Optional.of(context.deserialize(
                                array.get(0), ((ParameterizedType) type).getActualTypeArguments()[0]));
            })
            .create();

    enum Method {
        PROFILES,
        SEARCH,
        REPLAY,
        VARIANTS
    }

    /** @param text the profile of a search, or else the run */
    record Request(Method method, String text, long firstSeed, int seeds) {}

    enum Kind {
        RESULT,
        /** Asks whether shrinking should stop. The request continues after the reply. */
        POLL,
        /** The request's run is malformed. */
        INVALID,
        FATAL
    }

    record Response(Kind kind, String text, List<String> printed) {}

    /** The student's nodes have ended their JVM. The message says how and where. */
    public static final class NodesFailedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        NodesFailedException(String message) {
            super(message);
        }
    }

    private final Process process;
    private List<String> printed = List.of();

    /**
     * Starts the child JVM. It ends with {@link #close}, or when this JVM does.
     *
     * @param classes the student's classes, which replace ours
     */
    public ForkedSimulator(Path classes) throws IOException {
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx768m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1", // most searches end before C2 compilation pays off
                        "-Xlog:disable", // the JVM's own warnings would go to standard output
                        "-cp",
                        classes + File.pathSeparator + System.getProperty("java.class.path"),
                        SimulatorProcess.class.getName(),
                        System.getProperty("kv.loop.seconds", "10"))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Returns the last 20 lines that the nodes printed during the latest call. A run that is drawn is played last. */
    public List<String> printed() {
        return printed;
    }

    @Override
    public List<String> profiles() {
        return List.of(call(new Request(Method.PROFILES, "", 0, 0), () -> false, String[].class));
    }

    @Override
    public Findings search(String profile, long firstSeed, int seeds, BooleanSupplier impatient) {
        return call(new Request(Method.SEARCH, profile, firstSeed, seeds), impatient, Findings.class);
    }

    @Override
    public Findings replay(String run) {
        return call(new Request(Method.REPLAY, run, 0, 0), () -> false, Findings.class);
    }

    @Override
    public List<Variant> variants(String run) {
        return List.of(call(new Request(Method.VARIANTS, run, 0, 0), () -> false, Variant[].class));
    }

    private <T> T call(Request request, BooleanSupplier impatient, Class<T> type) {
        Response response = exchange(JSON.toJson(request));
        while (response.kind() == Kind.POLL) {
            response = exchange(Boolean.toString(impatient.getAsBoolean()));
        }
        printed = response.printed();
        return switch (response.kind()) {
            case INVALID -> throw new IllegalArgumentException(response.text());
            case FATAL -> throw new NodesFailedException(response.text());
            default -> JSON.fromJson(response.text(), type);
        };
    }

    private Response exchange(String line) {
        try {
            Writer requests = process.outputWriter(UTF_8);
            requests.write(line + "\n");
            requests.flush();
            String response = process.inputReader(UTF_8).readLine();
            if (response == null) {
                throw new IOException("exit status " + process.onExit().join().exitValue());
            }
            return JSON.fromJson(response, Response.class);
        } catch (IOException e) {
            throw new NodesFailedException("the JVM of your nodes has ended: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
