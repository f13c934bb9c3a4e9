package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.hosting.HostedGroups;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.peers.NodeResources;
import kvstore.cluster.scatter.SlotMap;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.Slots;
import kvstore.net.link.Encryption;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node crashes while splitting its data into new shards, and restarts. */
@LongTest
@Timeout(1_800)
class InterruptedDivisionIT {
    private static final int KEYS = 40;

    /** The placement version at which the last shard starts. */
    private static final int BEGUN = 2;

    private static final int CASES = 15;

    @TempDir
    private static Path directory;

    private static NodeIdentity identity;

    /** Prepares a node whose log has just split its data into two shards, one after the other. */
    @BeforeAll
    static void divide() throws Exception {
        Member self = TestCluster.newMember("n1");
        identity = new NodeIdentity(UUID.randomUUID(), UUID.randomUUID(), self, List.of(self));
        try (Running node = new Running(directory.resolve("divided"), RealDisk.instance())) {
            Eventually.isTrue(node.first.member()::leads);
            for (int i = 0; i < KEYS; i++) {
                node.first.member().write(put(i)).get();
            }
            Placement placement = Placement.newBuilder()
                    .addGroups(group(0, Slots.COUNT / 2, 1))
                    .addGroups(group(Slots.COUNT / 2, Slots.COUNT / 2, BEGUN))
                    .build();
            for (int version = 1; version <= BEGUN; version++) {
                node.first
                        .member()
                        .place(placement.toBuilder().setVersion(version).build())
                        .get();
            }
        }
    }

    private static PlacedGroup group(int firstSlot, int slots, int beginsWith) {
        return PlacedGroup.newBuilder()
                .setGroup(UUID.randomUUID().toString())
                .setFirstSlot(firstSlot)
                .setSlots(slots)
                .setBeginsWith(beginsWith)
                .addNodes(identity.self().getId())
                .addFirstMembers(identity.self())
                .build();
    }

    private static Write put(int i) {
        return Write.newBuilder()
                .addChanges(Change.newBuilder()
                        .setKind(Change.Kind.PUT)
                        .setKey(key(i))
                        .setValue(key(i)))
                .build();
    }

    private static ByteString key(int i) {
        return ByteString.copyFrom("k" + i, UTF_8);
    }

    /** The components of a node that this test needs. */
    private static final class Running implements AutoCloseable {
        private final NodeResources shared;
        private final HostedGroup first;
        private final HostedGroups groups;

        Running(Path node, Disk disk) throws IOException {
            // Another port each time: it takes a moment until the last one is free again.
            NodeIdentity here = identity.at(identity.self().getAddress(), "127.0.0.1:" + FreePorts.one());
            shared = NodeResources.listeningAt(
                    Address.parse(here.self().getLogAddress()), here.cluster(), Encryption.NONE);
            var options = TestCluster.options().withDisk(disk);
            first = HostedGroup.open(node.resolve(here.group().toString()), here, true, options, shared);
            groups = new HostedGroups(node, here, options, shared, first);
        }

        @Override
        public void close() throws IOException {
            try (shared;
                    groups) {
                return;
            }
        }
    }

    @Test
    void everyKeyIsInItsGroupWhereverThatWasInterrupted() throws Exception {
        int changes = (int) changesUntil(Long.MAX_VALUE, "whole");
        List<Integer> cases = IntStream.range(0, changes).boxed().toList();

        for (int allowed : Sample.oneIn(changes / CASES, changes / CASES, cases)) {
            changesUntil(allowed, "until-" + allowed);
        }
    }

    /** Crashes a node after the given number of disk operations, and checks its data after the restart. */
    private static long changesUntil(long allowed, String name) throws Exception {
        Path node = directory.resolve(name);
        copy(directory.resolve("divided"), node);
        FailingDisk disk = new FailingDisk();
        Running interrupted = new Running(node, disk.disk());
        disk.allow(allowed);
        try (interrupted) {
            interrupted.groups.look();
        } catch (IOException | RuntimeException ended) {
            assertThat(disk.changes())
                    .as("changes when it failed with %s", ended)
                    .isGreaterThan(allowed);
        }

        try (Running again = new Running(node, RealDisk.instance())) {
            Eventually.isTrue(() -> again.first.member().placement().getVersion() == BEGUN);
            again.groups.look();
            SlotMap slots = SlotMap.of(again.groups.placement(), again.first.id());
            for (int i = 0; i < KEYS; i++) {
                ByteString key = key(i);
                HostedGroup group =
                        again.groups.find(slots.groupOf(key).getGroup()).orElseThrow();
                assertThat(group.member().use(store -> store.get(key)).getValue())
                        .as("%s after %d changes", key.toStringUtf8(), allowed)
                        .isEqualTo(key);
            }
        }
        return disk.changes();
    }

    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }
}
