package kvstore.cluster.recipes;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.cluster.node.TestCluster;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of all recipes on a sharded cluster. */
@LongTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ShardedRecipesIT {
    private TestCluster sharded;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        sharded = TestCluster.sharded(directory);
    }

    @AfterAll
    void stop() throws IOException {
        sharded.close();
    }

    @Nested
    class Locks extends LockIT {
        Locks() throws IOException {
            super(sharded);
        }
    }

    @Nested
    class OtherRecipes extends RecipesIT {
        OtherRecipes() throws IOException {
            super(sharded);
        }
    }
}
