package kvstore.course.gym.run;

import com.google.gson.JsonElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import kvstore.course.gym.Failure;
import kvstore.course.gym.JsonValues;
import kvstore.course.gym.Message;
import kvstore.course.gym.SeededRandom;
import kvstore.course.gym.SentMessage;
import kvstore.course.gym.service.Service;
import org.jspecify.annotations.Nullable;

/**
 * The simulated network. Only node-to-node messages can be dropped; only they and service messages are delayed.
 *
 * <p><b>Threads.</b> Confined to the {@link EventLoop} thread.
 */
final class Network {
    /** More messages than this indicate a forwarding loop. The log is about a gigabyte at that point. */
    private static final int MAX_MESSAGES = 5_000_000;

    private static final int MAX_REMEMBERED = 100_000;

    private final Set<String> nodes;
    private final Cluster cluster;
    private final Map<String, Service> services;
    private final EventLoop loop;
    private final SeededRandom random;
    private final MessageLog log;
    private final FailureLatch referee;

    private Links links;
    private @Nullable Fault fault;
    private int sent;
    private int betweenNodes;
    private final List<SentMessage> lost = new ArrayList<>();

    Network(Setup setup, Cluster cluster, EventLoop loop, SeededRandom random, MessageLog log, FailureLatch referee) {
        this.nodes = Set.copyOf(setup.nodes());
        this.cluster = cluster;
        this.services = Service.all(random, loop::micros);
        this.loop = loop;
        this.random = random;
        this.log = log;
        this.referee = referee;
        this.links = setup.links();
    }

    /** Delivers a client's message to a node. */
    SentMessage send(Message message) {
        return deliver(message, loop.micros(), "");
    }

    /**
     * Routes a message sent by a node.
     *
     * @param sender the sending node; differs from {@code src} if the node forwards a client's request
     * @param toClient receives the message if it is addressed to a client
     */
    void send(String sender, Message message, Consumer<SentMessage> toClient) {
        if (++sent > MAX_MESSAGES) {
            referee.fail(new Failure(
                    "the nodes have sent more than " + MAX_MESSAGES + " messages; do they send some in circles?"));
        } else if (nodes.contains(message.dest())) {
            betweenNodes++;
            pass(sender, message);
        } else if (services.containsKey(message.dest())) {
            serve(message, services.get(message.dest()));
        } else {
            SentMessage arrived = noted(new SentMessage(loop.micros(), message));
            if (message.dest().startsWith("c")) {
                toClient.accept(arrived);
            } else {
                referee.fail(new Failure(
                        sender + " has sent a message to '" + message.dest()
                                + "', which is no node, no client and no service",
                        arrived));
            }
        }
    }

    private void pass(String sender, Message message) {
        String link = sender + " > " + message.dest();
        boolean toItself = sender.equals(message.dest());
        double drawnLoss = random.next("loss " + link);
        long micros = links.micros(random.next("latency " + link));
        if (fault != null && fault.cuts(sender, message.dest())) {
            lose(message, "lost: " + fault);
        } else if (drawnLoss < links.loss() && !toItself) {
            lose(message, "lost");
        } else {
            later(message, micros);
            if (random.next("duplicate " + link) < links.duplicates() && !toItself) {
                later(message, micros + links.micros(random.next("latency of a duplicate " + link)));
            }
        }
    }

    private void lose(Message message, String fate) {
        SentMessage gone = noted(new SentMessage(loop.micros(), message, fate));
        if (lost.size() < MAX_REMEMBERED) {
            lost.add(gone);
        }
    }

    private void later(Message message, long micros) {
        long now = loop.micros();
        if (micros == 0) {
            deliver(message, now, "");
        } else {
            loop.after(micros, () -> deliver(message, now, String.format(Locale.ROOT, "after %.1f ms", micros / 1e3)));
        }
    }

    /** Logs a message on delivery, so that the log lists a node's messages in the order in which it read them. */
    private SentMessage deliver(Message message, long sentAt, String fate) {
        boolean runs = cluster.deliver(message);
        return noted(new SentMessage(sentAt, message, runs ? fate : "lost: " + message.dest() + " does not run"));
    }

    private void serve(Message request, Service service) {
        noted(new SentMessage(loop.micros(), request));
        long micros = links.micros(random.next("latency " + request.src() + " > " + request.dest()));
        loop.after(micros, () -> {
            Message answer = request.answer(service.answer(request.src(), request.body()));
            later(answer, micros);
        });
    }

    private SentMessage noted(SentMessage message) {
        log.write(message);
        return message;
    }

    /** Sets the active fault, or clears it if {@code null}. */
    void change(@Nullable Fault present) {
        fault = present;
        log.write(String.format(
                Locale.ROOT, "%8.3f %s", loop.micros() / 1e6, present == null ? "the fault is over" : present));
    }

    /** Stops dropping and duplicating messages. */
    void calm() {
        links = links.calm();
    }

    /** The number of node-to-node messages sent. */
    int betweenNodes() {
        return betweenNodes;
    }

    /** Returns the dropped messages that contain the value. */
    List<SentMessage> lostWith(JsonElement value) {
        return lost.stream()
                .filter(sent -> JsonValues.contains(sent.message().body(), value))
                .toList();
    }
}
