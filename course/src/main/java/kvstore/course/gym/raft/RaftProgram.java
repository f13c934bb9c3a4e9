package kvstore.course.gym.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kvstore.StorageEngine;
import kvstore.cli.command.Engines;
import kvstore.course.gym.Message;
import kvstore.course.gym.Workload;
import kvstore.course.raft.node.RaftCluster;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Event;
import kvstore.raft.Role;
import kvstore.raft.Status;
import kvstore.raft.store.Replica;
import kvstore.simple.raft.MessageCodec;
import kvstore.simple.raft.NodeFiles;
import kvstore.simple.raft.NodeThread;
import kvstore.simple.server.ServerEngine;

/** A Raft node that exchanges messages as lines of text. Its log is kept in a directory and recovered on restart. */
public final class RaftProgram implements Replica.Outside {
    private static final String FORWARD = "forward";

    private final String self;
    private final PrintStream out;
    private final ClientRequests requests;

    /** Deduplicates forwarded requests, which the network can deliver twice. */
    private final Set<String> forwarded = new HashSet<>();

    private RaftProgram(String self, PrintStream out, NodeFiles files, NodeThread thread) {
        this.self = self;
        this.out = out;
        this.requests = new ClientRequests(files.state(), thread::submit, this::send);
    }

    /** Runs a node on the simple engine, with this process's standard streams. Takes the node's directory. */
    public static void main(String[] args) throws IOException, InterruptedException {
        PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), false, UTF_8);
        run(System.in, out, Path.of(args[0]), new ServerEngine());
    }

    /** Runs a node until its input ends. */
    public static void run(InputStream in, PrintStream out, Path directory) throws IOException, InterruptedException {
        run(in, out, directory, Engines.named(RaftCluster.DEFAULT_ENGINE));
    }

    private static void run(InputStream in, PrintStream out, Path directory, StorageEngine engine)
            throws IOException, InterruptedException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(in, UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            Message message = Message.parse(line);
            if (message.type().equals("init")) {
                run(message, lines, out, directory, engine);
                return;
            }
            // Other messages can be dropped: no client sends a request before init.
        }
    }

    private static void run(Message init, BufferedReader lines, PrintStream out, Path directory, StorageEngine engine)
            throws IOException, InterruptedException {
        String self = init.body().get("node_id").getAsString();
        List<String> members = new ArrayList<>();
        init.body().getAsJsonArray("node_ids").forEach(node -> members.add(node.getAsString()));
        try (NodeFiles files = NodeFiles.open(directory, members, engine)) {
            NodeThread thread = new NodeThread();
            RaftProgram program = new RaftProgram(self, out, files, thread);
            Replica replica = files.replica(self, command -> false, program);
            program.send(init.answer(Workload.body("init_ok")));
            Thread reader = new Thread(() -> program.read(lines, thread), "raft-lines");
            reader.setDaemon(true);
            reader.start();
            thread.run(replica, System.err::println);
        }
    }

    private void read(BufferedReader lines, NodeThread thread) {
        try {
            lines.lines().forEach(line -> thread.execute(replica -> receive(Message.parse(line), replica)));
        } finally {
            thread.end();
        }
    }

    private void receive(Message message, Replica replica) throws IOException {
        JsonObject body = message.body();
        if (body.has("content")) { // only Raft messages have this field
            replica.step(new Event.Received(MessageCodec.decode(body.toString())));
        } else if (message.type().equals(FORWARD)) {
            Message request = Message.parse(body.get("message").getAsString());
            if (forwarded.add(request.src() + " " + request.number())) {
                handle(request, replica.status(), true);
            }
        } else {
            handle(message, replica.status(), false);
        }
    }

    /** Handles a request or forwards it to the leader, which responds directly to the client. */
    private void handle(Message request, Status status, boolean wasForwarded) {
        if (status.role() == Role.LEADER) {
            requests.begin(request);
        } else if (status.leader() == null || wasForwarded) {
            send(request.answer(ClientRequests.NOT_LEADING.get()));
        } else {
            JsonObject forward = Workload.body(FORWARD);
            forward.addProperty("message", request.line());
            send(new Message(self, status.leader(), forward));
        }
    }

    private void send(Message message) {
        out.println(new Message(self, message.dest(), message.body()).line());
        out.flush();
    }

    @Override
    public void send(String to, kvstore.raft.Message message) {
        send(new Message(
                self, to, JsonParser.parseString(MessageCodec.encode(message)).getAsJsonObject()));
    }

    @Override
    public void answer(Answer answer) {
        try {
            requests.answer(answer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
