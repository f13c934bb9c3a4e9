package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import kvstore.simple.cluster.GroupRouter;
import kvstore.simple.cluster.Groups;
import kvstore.simple.cluster.Shard;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.simple.sharding.Ring;

/** Week 9's router and shards, connected in memory. One shard stands for the three nodes of its group. */
final class ClusterFixture implements Groups {
    /** What the network does to a command. */
    enum Fate {
        DELIVERED,
        LOST,
        REPLY_LOST,
        /** The attempt fails, and the command arrives at {@link #deliverDelayed}. */
        DELAYED
    }

    /** Decides the fate of each command that the router sends. */
    @FunctionalInterface
    interface Network {
        Fate of(int group, Command command);
    }

    static final Network RELIABLE = (_, _) -> Fate.DELIVERED;

    private record Delayed(Handler shard, Command command) {}

    private final List<Handler> shards = new ArrayList<>();
    private final List<Delayed> delayed = new ArrayList<>();
    private Network network = RELIABLE;
    private Handler router = GroupRouter.create(this);

    /** Starts a cluster whose ring has the first {@code members} groups. */
    ClusterFixture(int members) throws IOException {
        while (shards.size() < COUNT) {
            shards.add(Shard.create(EngineFixture.emptyStore()));
        }
        for (int group = 1; group <= members; group++) {
            run("JOIN " + group);
        }
    }

    /** Returns a key that a group owns in the ring of the first {@code members} groups. */
    static String keyOf(int group, int members, SplittableRandom random) {
        Ring ring = new Ring(IntStream.rangeClosed(1, members).boxed().toList());
        String name = RandomChoices.keys(random, 1).get(0);
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> name + number)
                .filter(key -> ring.owner(EngineFixture.bytes(key)) == group)
                .findFirst()
                .orElseThrow();
    }

    /** Returns a network that applies a fate to the next commands, and delivers the later ones. */
    static Network next(int commands, Fate fate) {
        Iterator<Fate> fates = Collections.nCopies(commands, fate).iterator();
        return (_, _) -> fates.hasNext() ? fates.next() : Fate.DELIVERED;
    }

    static Network without(int unreachable) {
        return (group, _) -> group == unreachable ? Fate.LOST : Fate.DELIVERED;
    }

    void use(Network other) {
        network = other;
    }

    /** Runs {@code JOIN 2}, whose write of the new ring meets a fate. */
    Observation joinWithFailedCommit(Fate fate) {
        use((_, command) -> command.name().equals("RING") ? fate : Fate.DELIVERED);
        Observation join = observe("JOIN 2");
        use(RELIABLE);
        return join;
    }

    void restartRouter() {
        router = GroupRouter.create(this);
    }

    void deliverDelayed() throws IOException {
        for (Delayed message : delayed) {
            message.shard().handle(message.command());
        }
        delayed.clear();
    }

    void run(String line) throws IOException {
        Replies.run(router, line);
    }

    Observation observe(String line) {
        return Replies.observe(router, line);
    }

    @Override
    public Reply send(int group, int node, Command command) throws IOException {
        Handler shard = shards.get(group - 1);
        switch (network.of(group, command)) {
            case DELIVERED -> {
                return shard.handle(command);
            }
            case REPLY_LOST -> shard.handle(command);
            case DELAYED -> delayed.add(new Delayed(shard, command));
            case LOST -> {}
        }
        throw new IOException("no reply");
    }
}
