package kvstore.cluster.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.KeyRange;
import kvstore.cluster.state.BitFlips;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster is sharded although a table that its voters have already opened could not be opened again. */
@LongTest
@Timeout(300)
class DamagedSplitIT extends ShardFixture {
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shardsStartIfOneVoterHasIntactData(int damagedVoters) throws Exception {
        start(3);
        cluster.add("n4");
        for (String node : List.of("n2", "n3").subList(0, damagedVoters)) {
            cluster.node(node).groups().first().member().use(store -> {
                store.flush();
                store.compact(KeyRange.all()); // otherwise an idle compaction could replace the table
                return store;
            });
            Path table = BitFlips.tablesIn(cluster.directoryOf(node)).get(0);
            BitFlips.flip(table, Files.size(table) - 20); // in the footer
        }

        requestShards(2);
        cluster.balance();

        assertKeysAt(cluster.address(cluster.leader()));
    }
}
