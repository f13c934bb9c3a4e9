package kvstore.course.gym.run;

import com.google.gson.JsonParseException;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.cli.process.ProcessTree;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.Utf8;
import kvstore.course.gym.Message;

/** A node's process and its descendants. One thread writes its standard input and another reads its standard output. */
final class NodeProcess {
    /** Maximum number of messages queued for a node that does not read its input. */
    private static final int MAX_UNREAD = 200_000;

    private static final long SECONDS_TO_END = 5;
    private static final int SHOWN = 120;
    private static final String END = "";

    /** Receives the node's output. Called on the node's reader thread. */
    interface Listener {
        void sent(Message message) throws InterruptedException;

        /**
         * Reports a protocol violation. Called at most once.
         *
         * @param what the violation, phrased to follow the node's name, such as "has ended"
         */
        void broke(String what);
    }

    private final String name;
    private final ProcessTree tree;
    private final Listener listener;
    private final BlockingQueue<String> unread = new LinkedBlockingQueue<>();

    /** Set before the node is terminated. Violations are not reported after that. */
    private volatile boolean ending;

    private NodeProcess(String name, ProcessTree tree, Listener listener) {
        this.name = name;
        this.tree = tree;
        this.listener = listener;
    }

    /**
     * Starts a node.
     *
     * @param directory its working directory
     * @param errors the file to which its standard error is appended
     */
    static NodeProcess start(String name, List<String> command, Path directory, File errors, Listener listener)
            throws IOException {
        ProcessBuilder program = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(errors));
        ProcessTree tree;
        try {
            tree = ProcessTree.start(program);
        } catch (IOException e) {
            throw new IOException(
                    command.get(0) + " cannot be run; check its permissions, and its first line if it is a script", e);
        }
        NodeProcess node = new NodeProcess(name, tree, listener);
        node.startThread("reads", node::read);
        node.startThread("writes", node::write);
        return node;
    }

    private void startThread(String does, Runnable work) {
        Thread thread = new Thread(work, "kv-gym-" + does + "-" + name);
        thread.setDaemon(true);
        thread.start();
    }

    /** Enqueues a message for the node's standard input. */
    void deliver(Message message) {
        if (unread.size() > MAX_UNREAD) {
            broke("has not read the last " + MAX_UNREAD + " messages");
        }
        unread.add(message.line());
    }

    private void write() {
        try (OutputStream in = tree.root().getOutputStream()) {
            for (String line = unread.take(); !line.equals(END); line = unread.take()) {
                in.write((line + "\n").getBytes(StandardCharsets.UTF_8));
                if (unread.isEmpty()) {
                    in.flush();
                }
            }
        } catch (IOException e) {
            return; // a node may close its input; if it has exited, the reader thread reports that
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void read() {
        LineReader lines = new LineReader(tree.root().getInputStream());
        try {
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                listener.sent(message(line));
            }
            broke(howItEnded());
        } catch (JsonParseException e) {
            broke(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            broke("can no longer be read from: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Message message(byte[] line) {
        if (line.length > LineReader.LIMIT) {
            throw new JsonParseException("has printed a line of more than 1 MiB: " + quoted(line));
        }
        try {
            Message message =
                    Message.parse(Utf8.decode(line).orElseThrow(() -> new JsonParseException("it is not UTF-8")));
            if (!message.src().equals(name) && !isForwarded(message)) {
                throw new JsonParseException("its \"src\" is not " + name);
            }
            return message;
        } catch (JsonParseException e) {
            throw new JsonParseException(
                    "has printed a line that is no message of its own, because " + e.getMessage() + ": " + quoted(line),
                    e);
        }
    }

    /**
     * Returns whether the message is a client's request that a node forwarded unchanged. The receiver then responds to
     * the client.
     */
    private static boolean isForwarded(Message message) {
        return message.src().startsWith("c") && !message.dest().startsWith("c");
    }

    private String howItEnded() throws InterruptedException {
        return tree.root().waitFor(SECONDS_TO_END, TimeUnit.SECONDS)
                ? "has ended, with status " + tree.root().exitValue()
                : "has closed its output";
    }

    private void broke(String what) {
        if (!ending) {
            ending = true;
            listener.broke(what);
        }
    }

    private static String quoted(byte[] line) {
        String text = Escaping.visible(line);
        return "'" + (text.length() > SHOWN ? text.substring(0, SHOWN) + "…" : text) + "'";
    }

    /** Sends a signal to the process and its descendants, to suspend or resume them. */
    void signal(String signal) throws IOException, InterruptedException {
        for (ProcessHandle process : Stream.concat(
                        Stream.of(tree.root().toHandle()), tree.root().descendants())
                .toList()) {
            NodeProcesses.signal(signal, process);
        }
    }

    /** Requests termination without waiting for it. */
    void requestExit() {
        ending = true;
        unread.clear();
        unread.add(END);
        tree.root().destroy();
    }

    /** Terminates the process and its descendants. A zero {@code timeout} kills them immediately. */
    void end(Duration timeout) throws InterruptedException {
        requestExit();
        tree.end(timeout);
    }
}
