package kvstore.bench.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A {@link ChildJvm} that stays alive between requests, and so keeps its compiled code. Closing it kills the child. */
public final class ChildSession implements Closeable {
    private static final String DONE = "request done";

    private final ChildJvm.Running child;
    private final BufferedReader replies;

    /** Handles a request in the child. */
    @FunctionalInterface
    public interface Handler {
        void handle(String request) throws IOException;
    }

    public ChildSession(ChildJvm jvm) throws IOException {
        this.child = jvm.launch();
        this.replies = child.process.inputReader(UTF_8);
    }

    /**
     * Sends one line, and waits until the child has handled it.
     *
     * @throws IOException if the child exits instead; the message gives the reason in one line
     */
    public void request(String line) throws IOException {
        List<String> said = new ArrayList<>();
        try {
            child.process.getOutputStream().write((line + "\n").getBytes(UTF_8));
            child.process.getOutputStream().flush();
        } catch (IOException e) {
            said.add(String.valueOf(e.getMessage())); // the child has exited, and its output says why
        }
        for (String reply = replies.readLine(); reply != null; reply = replies.readLine()) {
            if (reply.equals(DONE)) {
                return;
            }
            said.add(reply);
        }
        throw child.failure(said);
    }

    /** Called in the child: handles requests until the parent exits, and then halts, even during a request. */
    public static void serve(Handler handler) throws IOException, InterruptedException {
        BlockingQueue<String> requests = new LinkedBlockingQueue<>();
        Thread.ofPlatform().daemon().name("kv-parent").start(() -> {
            try {
                new BufferedReader(new InputStreamReader(System.in, UTF_8))
                        .lines()
                        .forEach(requests::add);
            } finally {
                ChildJvm.haltWithParent();
            }
        });
        while (true) {
            handler.handle(requests.take());
            System.out.println(DONE);
            System.out.flush();
        }
    }

    @Override
    public void close() {
        child.close();
    }
}
