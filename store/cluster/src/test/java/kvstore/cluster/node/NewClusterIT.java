package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.net.StoreConnection;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster is deleted and a new one starts at its address while clients stay connected. */
@LongTest
@Timeout(600)
class NewClusterIT {
    @TempDir
    private Path directory;

    @Test
    void aProgramThatStayedConnectedDoesNotUseTheEmptyCluster() throws Exception {
        Member place = TestCluster.newMember("n1");
        UUID group = UUID.randomUUID();
        ClusterNode old = begin("old", place, group);
        try (KvClient stayed = KvClient.connect(place.getAddress())) {
            stayed.put(bytes("fruit"), bytes("plum"));
            old.close();
            try (ClusterNode begun = begin("new", place, group);
                    KvClient other = KvClient.connect(begun.address())) {
                KvClient impatient = stayed.withTimeout(Duration.ofSeconds(2));

                assertThatThrownBy(() -> impatient.get(bytes("fruit"))).isInstanceOf(IOException.class);
                assertThatThrownBy(() -> impatient.put(bytes("fruit"), bytes("pear")))
                        .isInstanceOf(IOException.class);

                assertThat(other.get(bytes("fruit"))).isNull();
            }
        }
    }

    @Test
    void aProgramThatKeepsItsNumberIsNotTakenForAnotherOneEither() throws Exception {
        Member place = TestCluster.newMember("n1");
        ClusterNode old = begin("old", place, group(5));
        long stayed = newClient(place.getAddress());
        old.close();
        try (ClusterNode begun = begin("new", place, group(700))) {
            long other = newClient(begun.address());

            assertThat(other).isNotEqualTo(stayed);
        }
    }

    /** Returns an id that is random except for the bits that determine the first client number. */
    private static UUID group(int begin) {
        UUID random = UUID.randomUUID();
        return new UUID(random.getMostSignificantBits(), (random.getLeastSignificantBits() & ~0xFFFFL) | begin);
    }

    private static long newClient(String address) throws Exception {
        try (StoreConnection connection = StoreConnection.open(address)) {
            return TestCluster.newClientId(connection);
        }
    }

    private ClusterNode begin(String name, Member place, UUID group) throws Exception {
        Member self = place.toBuilder().setId(NodeName.newId("n1")).build();
        ClusterNode.create(directory.resolve(name), UUID.randomUUID(), group, self, List.of(self), RealDisk.instance());
        return ClusterNode.start(directory.resolve(name), TestCluster.options());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
