package kvstore.course.distributed;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import kvstore.course.distributed.Ledger.Loss;
import kvstore.course.learn.Week;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;

/** Measures one week: first its costs, then a killed leader, and then a lost disk. */
final class Experiment {
    static final int STEPS = 5;
    static final int CLIENTS = 16;
    static final int KEYS = 32 * CLIENTS;
    static final int ROUNDS = 5;
    static final int FAULT_ROUNDS = 3;

    /** A store without elections has no way to replace a dead process, so a longer wait would show nothing more. */
    static final Duration OUTAGE_TIMEOUT = Duration.ofSeconds(3);

    /** Elections take under a second on an idle machine. This long a wait outlasts the pauses of a busy one. */
    static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration ROUND = Duration.ofMillis(200);
    private static final int WARM_UP_ROUNDS = 3;
    private static final int COUNTED_PUTS = 300;
    private static final int FAULT_CLIENTS = 4;

    private final Servers servers;
    private final WeekResult result;
    private final Ledger ledger = new Ledger();
    private final AtomicInteger nextKey = new AtomicInteger();

    Experiment(Servers servers, WeekResult result) {
        this.servers = servers;
        this.result = result;
    }

    /** @param progress is notified before each of the {@link #STEPS} */
    void run(Consumer<String> progress) throws IOException, InterruptedException {
        progress.accept("starting");
        servers.start(Recordings.JAVA_OPTIONS);
        result.processes = servers.names().size();
        try (Clients clients = clients(CLIENTS, servers.fronts())) {
            ledger.write(clients, KEYS / CLIENTS);
        }
        result.withoutFault = check();
        List<String> shard = largestShard();
        try (Clients clients = clients(CLIENTS, List.of(servers.front()))) {
            progress.accept("timing");
            time(clients);
            progress.accept("counting");
            count(clients.sessions().getFirst());
        }
        progress.accept("killed leader");
        result.killed = fault(shard, true);
        progress.accept("lost disk");
        result.diskLost = fault(shard, false);
    }

    private Clients clients(int count, List<String> processes) {
        return Clients.of(count, () -> servers.session(processes));
    }

    /** Reads only at the front, because a standby may be stale without having lost anything. */
    private Loss check() throws IOException, InterruptedException {
        try (Clients clients = clients(FAULT_CLIENTS, List.of(servers.front()))) {
            return ledger.check(clients);
        }
    }

    /** Asks each shard for its size, bypassing the router. */
    private List<String> largestShard() throws IOException, InterruptedException {
        List<String> largest = servers.shards().getFirst();
        long most = 0;
        for (List<String> shard : servers.shards()) {
            try (Session session = servers.session(shard)) {
                long keys = session.call(servers.direct(shard, Command.of("DBSIZE")), Reply.Int.class, OUTAGE_TIMEOUT)
                        .value();
                largest = keys > most ? shard : largest;
                most = Math.max(most, keys);
            } catch (IOException e) { // a student's shards of week 9 may have commands of their own
                result.problems.add("the share of the keys is unknown: " + e.getMessage());
                return largest;
            }
        }
        result.largestShare = (double) most / KEYS;
        return largest;
    }

    private void time(Clients clients) throws IOException, InterruptedException {
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            double together = perSecond(clients, Ledger::put, Reply.Status.class);
            double puts = perSecond(clients.first(), Ledger::put, Reply.Status.class);
            double gets = perSecond(clients.first(), Ledger::get, Reply.Bulk.class);
            if (round >= 0) {
                result.putsPerSecond.add(together);
                result.putMicros.add(1e6 / puts);
                result.getMicros.add(1e6 / gets);
            }
        }
    }

    private double perSecond(Clients clients, IntFunction<Command> command, Class<? extends Reply> reply)
            throws IOException, InterruptedException {
        int first = nextKey.get();
        long start = System.nanoTime();
        clients.run(session -> {
            do {
                session.call(command.apply(nextKey.getAndIncrement() % KEYS), reply);
            } while (System.nanoTime() - start < ROUND.toNanos());
        });
        return (nextKey.get() - first) * 1e9 / (System.nanoTime() - start);
    }

    private void count(Session session) throws IOException, InterruptedException {
        Instant start = Instant.now();
        for (int key = 0; key < COUNTED_PUTS; key++) {
            session.call(Ledger.put(key), Reply.Status.class);
        }
        try {
            Recordings.Counts counts =
                    Recordings.count(servers.temporary(), servers.names().size(), start, Instant.now());
            result.fsyncsPerWrite = (double) counts.fsyncs() / COUNTED_PUTS;
            result.messagesPerWrite = (double) (counts.messages() + COUNTED_PUTS) / COUNTED_PUTS; // with the requests
        } catch (IOException e) {
            result.problems.add("fsyncs and messages are unknown: " + e.getMessage());
        }
    }

    /** Returns how long a week's writes must fail before it counts as needing an operator. */
    static Duration outageTimeout(Week week) {
        return week.compareTo(Week.WEEK7) >= 0 ? FAILOVER_TIMEOUT : OUTAGE_TIMEOUT;
    }

    /** Kills the leader of a shard, with or without its disk. Repeats that unless the store needs an operator. */
    private WeekResult.Fault fault(List<String> shard, boolean keepsDisk) throws IOException, InterruptedException {
        List<String> victims = new ArrayList<>();
        List<Double> outages = new ArrayList<>();
        Outage.Fault fault = () -> victims.add(servers.killLeader(shard, keepsDisk));
        while (outages.size() < FAULT_ROUNDS) {
            servers.undoFault();
            try (Clients clients = clients(FAULT_CLIENTS, servers.fronts())) {
                OptionalDouble outage = Outage.measure(ledger, clients, fault, outageTimeout(servers.week()));
                if (outage.isEmpty()) {
                    String operator = servers.repair();
                    Loss loss = check();
                    ledger.write(clients.first(), Outage.WRITES); // proves that the repair has worked
                    return new WeekResult.Fault(victims, loss, outages, operator);
                }
                outages.add(outage.getAsDouble());
            }
        }
        return new WeekResult.Fault(victims, check(), outages, null);
    }
}
