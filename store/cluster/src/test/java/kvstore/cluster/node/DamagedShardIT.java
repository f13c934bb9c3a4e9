package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kvstore.cluster.members.Quorum;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.io.ForwardingDisk;
import kvstore.io.ReadFile;
import kvstore.io.RealDisk;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A shard's replica that cannot start is reported and repaired, while its node serves the other shards. */
@LongTest
@Timeout(300)
class DamagedShardIT extends ShardFixture {
    private PlacedGroup shard;
    private String damaged;
    private String intact;

    @BeforeEach
    void stopOneNode() throws Exception {
        startSharded(4);
        shard = shard(0);
        damaged = nodesOf(shard).get(1);
        intact = nodesOf(shard).get(2);
        cluster.stop(damaged);
    }

    @ParameterizedTest
    @ValueSource(strings = {"MANIFEST", "log_.*", "raft-meta(\\.forced)?"})
    void repairedReplicaFormsAQuorumWithOneOtherNode(String files) throws Exception {
        overwrite(files);

        cluster.start(damaged);

        awaitReplica(replica -> replica.getRepairs() == 1 && isVoter(replica));
        cluster.stop(intact);
        assertKeysAt(cluster.address(damaged));
    }

    @Test
    void replicaWithACorruptLogKeepsItsFilesUntilItsShardHasRemovedIt() throws Exception {
        List<Path> segments = overwrite("log_.*");
        cluster.stop(intact);

        cluster.start(damaged);

        GroupStatus waiting =
                awaitReplica(replica -> replica.getDamage().getRepair().contains("intact quorum"));
        assertThat(segments).contains(Path.of(waiting.getDamage().getFile())).allMatch(Files::exists);
        cluster.start(intact);
        awaitReplica(this::isVoter);
    }

    @Test
    void replicaWithoutAccessToItsFilesIsReportedButNotReplaced() throws Exception {
        AtomicBoolean isDenied = new AtomicBoolean(true);
        cluster.start(damaged, new ForwardingDisk(RealDisk.instance()) {
            @Override
            public ReadFile openRead(Path file) throws IOException {
                if (isDenied.get() && file.startsWith(files()) && file.endsWith("MANIFEST")) {
                    throw new AccessDeniedException(file.toString());
                }
                return super.openRead(file);
            }
        });

        assertThat(awaitReplica(replica -> replica.getTrouble().contains("MANIFEST"))
                        .hasDamage())
                .isFalse();
        isDenied.set(false);
        assertThat(awaitReplica(this::isVoter).getRepairs()).isZero();
    }

    private Path files() {
        return cluster.directoryOf(damaged).resolve(shard.getGroup());
    }

    private List<Path> overwrite(String names) throws IOException {
        try (Stream<Path> all = Files.walk(files())) {
            List<Path> matching = all.filter(
                            file -> file.getFileName().toString().matches(names))
                    .toList();
            for (Path file : matching) {
                Files.writeString(file, "other bytes ".repeat(10));
            }
            return matching;
        }
    }

    private boolean isVoter(GroupStatus replica) {
        return !replica.getChanging()
                && !replica.getWithoutLog()
                && Quorum.of(replica).voters().contains(idOf(damaged));
    }

    private GroupStatus awaitReplica(Predicate<GroupStatus> condition) throws Exception {
        return Eventually.present(
                () -> cluster.node(damaged).status().getGroupsList().stream()
                        .filter(replica -> replica.getGroup().equals(shard.getGroup()))
                        .filter(condition)
                        .findFirst(),
                () -> cluster.node(damaged).status().toString());
    }
}
