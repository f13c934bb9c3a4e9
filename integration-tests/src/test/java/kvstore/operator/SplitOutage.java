package kvstore.operator;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Future;
import kvstore.corruption.NodeFile;
import kvstore.nodes.ProcessCluster;

/**
 * The step {@code split-outage REPLICAS OUTAGE}, such as {@code split-outage 5 kill 2}: an outage during the first
 * {@code kv cluster balance}.
 *
 * @param replicas the outage begins once the nodes have created this many shard replicas. Unlike a delay, this does not
 *     depend on the speed of the machine
 * @param outage {@code kill}, {@code pause}, {@code cut}, {@code lose} or {@code power-cut}
 */
record SplitOutage(int replicas, Step outage) {
    static final String VERB = "split-outage";

    /** Eight shards with three replicas each. */
    static final int MAX_REPLICAS = 24;

    static SplitOutage of(Step step) {
        List<String> words = step.words();
        return new SplitOutage(
                Integer.parseInt(words.get(1)), Step.of(String.join(" ", words.subList(2, words.size()))));
    }

    String line() {
        return VERB + " " + replicas + " " + outage;
    }

    void inject(Session session) throws IOException, InterruptedException {
        new SuggestedCommands(session).followUntilAllIsWell();
        if (!session.disks().permits(Step.of(line()))) {
            return; // the advice has changed the members
        }
        String command = "cluster balance";
        Future<Program.Ended> balance = session.program().begin(command);
        Deadline deadline = Deadline.ofCommand();
        while (!balance.isDone() && shardReplicas(session.cluster()) < replicas) {
            if (!deadline.pause()) {
                throw new AssertionError("P19: 'kv cluster balance' did not create the shards within " + deadline);
            }
        }
        session.record(Step.of("balance"));
        if (!balance.isDone()) {
            beginOutage(session);
            session.count("outages during the first balance");
            session.count("outages during the first balance (" + outage.verb() + ")");
        }
        session.log(line() + " → "
                + session.program().await(balance, command, Deadline.after(Session.TIMEOUT_MILLIS), false));
    }

    /** Uses no command, because {@link Program} runs only one at a time. */
    private void beginOutage(Session session) throws IOException, InterruptedException {
        ProcessCluster nodes = session.cluster();
        switch (outage.verb()) {
            case "kill" -> {
                var _ = nodes.hosts().kill(outage.node());
            }
            case "pause" -> nodes.pause(outage.node());
            case "cut" -> {
                try {
                    nodes.cut(outage.node(), outage.nodes().get(1));
                } catch (IOException busy) {
                    session.log(outage + " may be incomplete: " + busy.getMessage());
                }
            }
            default -> session.have(outage);
        }
        session.record(outage);
    }

    /** Each replica has a watermark, and each node has one replica of the metadata group. */
    private static int shardReplicas(ProcessCluster nodes) throws IOException {
        return nodes.hosts().directories().stream()
                .mapToInt(node ->
                        NodeFile.WATERMARK.in(nodes.hosts().directory(node)).size() - 1)
                .sum();
    }
}
