package kvstore.course.gym.nodes;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Consumer;
import kvstore.course.gym.raft.RaftProgram;

/** Base class of the example nodes: reads messages, sends responses and issues requests, all under one lock. */
abstract class ExampleNode {
    private static final long GOSSIP_MILLIS = 50;

    private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    private final Map<Integer, Consumer<JsonObject>> waiting = new HashMap<>();
    private int last;

    protected String self = "";
    protected final List<String> others = new ArrayList<>();

    /**
     * Runs a node until standard input is closed.
     *
     * @param arguments the node type, optionally followed by {@code wrong} to select its faulty variant
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments[0].equals("raft")) {
            RaftProgram.run(System.in, System.out, Path.of("data"));
            return;
        }
        boolean wrong = arguments.length > 1;
        ExampleNode node = switch (arguments[0]) {
            case "echo" -> new EchoNode(wrong);
            case "unique-ids" -> new IdNode(wrong);
            case "set" -> new SetNode(wrong);
            case "counter" -> new CounterNode(wrong);
            case "kafka" -> new KafkaNode(wrong);
            case "register" -> new RegisterNode(wrong);
            case "transaction" -> new TransactionNode(wrong);
            default -> throw new IllegalArgumentException("unknown node: " + arguments[0]);
        };
        node.run();
    }

    private void run() throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            JsonObject message = JsonParser.parseString(line).getAsJsonObject();
            synchronized (this) {
                receive(message, message.getAsJsonObject("body"));
            }
        }
    }

    private void receive(JsonObject message, JsonObject body) {
        if (body.has("in_reply_to")) {
            Consumer<JsonObject> waits = waiting.remove(body.get("in_reply_to").getAsInt());
            if (waits != null) {
                waits.accept(body);
            }
        } else if (body.get("type").getAsString().equals("init")) {
            self = body.get("node_id").getAsString();
            body.getAsJsonArray("node_ids").forEach(node -> others.add(node.getAsString()));
            others.remove(self);
            startGossip();
            answer(message, new JsonObject());
        } else {
            handle(message, body);
        }
    }

    private void startGossip() {
        Timer timer = new Timer(true);
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        synchronized (ExampleNode.this) {
                            gossip();
                        }
                    }
                },
                GOSSIP_MILLIS,
                GOSSIP_MILLIS);
    }

    /** Handles a message that is neither {@code init} nor a response. */
    protected abstract void handle(JsonObject message, JsonObject body);

    /** Called every few milliseconds. */
    protected void gossip() {}

    /** Responds to a request. The response type defaults to the request type plus {@code _ok}. */
    protected final void answer(JsonObject request, JsonObject answer) {
        JsonObject body = request.getAsJsonObject("body");
        if (!answer.has("type")) {
            answer.addProperty("type", body.get("type").getAsString() + "_ok");
        }
        answer.add("in_reply_to", body.get("msg_id"));
        send(request.get("src").getAsString(), answer);
    }

    /** Sends a request and passes its response to the callback on arrival. */
    protected final void ask(String node, JsonObject request, Consumer<JsonObject> whenAnswered) {
        waiting.put(++last, whenAnswered);
        request.addProperty("msg_id", last);
        send(node, request);
    }

    protected final void send(String node, JsonObject body) {
        JsonObject message = new JsonObject();
        message.addProperty("src", self);
        message.addProperty("dest", node);
        message.add("body", body);
        out.println(message);
    }

    protected static JsonObject body(String type) {
        JsonObject body = new JsonObject();
        body.addProperty("type", type);
        return body;
    }
}
