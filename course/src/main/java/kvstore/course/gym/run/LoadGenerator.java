package kvstore.course.gym.run;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import kvstore.course.gym.Call;
import kvstore.course.gym.SeededRandom;
import kvstore.course.gym.Workload;

/**
 * Load generator that sends a workload's requests at about the target rate. Each client has at most one request in
 * flight, so slow nodes receive fewer.
 *
 * <p><b>Threads.</b> Confined to the {@link EventLoop} thread.
 */
final class LoadGenerator {
    private final Setup setup;
    private final Workload workload;
    private final Clients clients;
    private final long timeoutMicros;
    private final EventLoop loop;
    private final SeededRandom random;
    private final FailureLatch referee;

    private final RequestCounts tally = new RequestCounts();
    private final Deque<Integer> idle = new ArrayDeque<>();
    private final String[] names;
    private int named;

    /** When the next request is due. */
    private long next;

    /** A request was due when no client was idle. */
    private boolean due;

    private boolean stopped;
    private Consumer<RequestCounts> whenOver = tally -> {};

    LoadGenerator(
            Setup setup,
            Workload workload,
            Clients clients,
            long timeoutMicros,
            EventLoop loop,
            SeededRandom random,
            FailureLatch referee) {
        this.setup = setup;
        this.workload = workload;
        this.clients = clients;
        this.timeoutMicros = timeoutMicros;
        this.loop = loop;
        this.random = random;
        this.referee = referee;
        this.names = new String[setup.clients()];
        for (int client = 0; client < names.length; client++) {
            names[client] = newName();
            idle.add(client);
        }
    }

    private String newName() {
        return "c" + ++named;
    }

    /** Sends the first request and schedules the following ones. */
    void start() {
        next = loop.micros();
        sendNext();
    }

    private void sendNext() {
        if (!stopped) {
            due = true;
            sendIfDue();
            next += Math.round(2 * random.next("time of a request") * 1e6 / setup.rate());
            loop.after(Math.max(0, next - loop.micros()), this::sendNext);
        }
    }

    private void sendIfDue() {
        if (due && !stopped && !idle.isEmpty()) {
            due = false;
            int client = idle.remove();
            String node = setup.nodes().get(client % setup.nodes().size());
            clients.call(names[client], node, workload.request(client), timeoutMicros, call -> ended(client, call));
        }
    }

    private void ended(int client, Call call) {
        tally.add(call);
        workload.ended(call).ifPresent(referee::fail);
        if (call.answer() == null) {
            names[client] = newName(); // a late response may still arrive for the old name
        }
        idle.add(client);
        sendIfDue();
        notifyIfOver();
    }

    /**
     * Stops sending requests.
     *
     * @param whenOver receives the counts once every request has completed or timed out
     */
    void stop(Consumer<RequestCounts> whenOver) {
        this.stopped = true;
        this.whenOver = whenOver;
        notifyIfOver();
    }

    private void notifyIfOver() {
        if (stopped && idle.size() == names.length) {
            whenOver.accept(tally);
        }
    }
}
