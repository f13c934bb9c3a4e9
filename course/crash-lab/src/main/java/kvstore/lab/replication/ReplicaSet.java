package kvstore.lab.replication;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.WriteBatch;
import kvstore.io.sim.SimulatedDisk;

/**
 * Five replicas of a store with one key. Every run starts from their disks, because creating them takes longer than a
 * run.
 */
final class ReplicaSet {
    static final String FIRST_VALUE = "0";

    private static final int COPIES = 5;

    private ReplicaSet() {}

    /** Returns the disks, the leader's first, with all stores closed. */
    static List<SimulatedDisk> create() throws IOException {
        SplittableRandom ids = new SplittableRandom(0);
        List<SimulatedReplica> copies = new ArrayList<>();
        for (int i = 1; i <= COPIES; i++) {
            copies.add(new SimulatedReplica("n" + i, new SimulatedDisk(), ids::nextLong));
        }
        SimulatedReplica leader = copies.get(0);
        leader.lead(0);
        leader.leading().write(new WriteBatch().put(Client.KEY.getBytes(UTF_8), FIRST_VALUE.getBytes(UTF_8)));
        for (SimulatedReplica copy : copies.subList(1, COPIES)) {
            copy.follow(leader);
        }
        List<SimulatedDisk> disks = new ArrayList<>();
        for (int i = COPIES - 1; i >= 0; i--) {
            disks.add(0, copies.get(i).closed());
        }
        return disks;
    }
}
