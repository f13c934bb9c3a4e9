package kvstore.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.cli.shell.ShellOutput.Listener;
import kvstore.cli.store.StopRequest;
import kvstore.cli.store.StoppableStore;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellTransactionTest {
    @SuppressWarnings("NullAway.Init")
    private KeyValueStore store;

    @SuppressWarnings("NullAway.Init")
    private OpenShell shell;

    @SuppressWarnings("NullAway.Init")
    private OpenShell other;

    @BeforeEach
    void open() throws IOException {
        store = StorageEngine.named("map")
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(new SimulatedDisk()));
        shell = new OpenShell(store, Listener.PERSON);
        other = new OpenShell(store, Listener.PERSON);
        other.type("PUT a 1", "PUT b 2");
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void writesAreInvisibleToOthersUntilTheCommit() throws IOException {
        assertThat(shell.type("BEGIN", "PUT c 3", "DELETE a"))
                .isEqualTo("Transaction started\nBuffered until COMMIT\nBuffered until COMMIT\n");
        assertThat(other.type("SCAN")).isEqualTo("a\t1\nb\t2\n");

        assertThat(shell.type("COMMIT")).isEqualTo("Committed\n");
        assertThat(other.type("SCAN")).isEqualTo("b\t2\nc\t3\n");
    }

    @Test
    void readsSeeTheSnapshotAndTheOwnWrites() throws IOException {
        shell.type(":explain on", "BEGIN", "PUT c 3");
        other.type("PUT a 9", "PUT d 4");

        assertThat(shell.type("GET a", "COUNT", "SCAN LIMIT 1", "MORE 5"))
                .isEqualTo("Value: 1\n3 entries\na\t1\nb\t2\nc\t3\n");
    }

    @Test
    void rollbackDiscardsTheWrites() throws IOException {
        shell.type("BEGIN", "PUT a 5", "DELETE --prefix b");

        assertThat(shell.type("ROLLBACK", "SCAN")).isEqualTo("Rolled back\na\t1\nb\t2\n");
    }

    @Test
    void conflictNamesTheKeyAndEndsTheTransaction() throws IOException {
        shell.type("BEGIN", "GET a", "PUT b 5");
        other.type("PUT a 9");

        assertThat(shell.type("COMMIT")).contains("nothing was written", "the key \"a\" changed", "run it again");
        assertThat(shell.prompt()).isEqualTo("> ");
        assertThat(shell.type("GET b")).isEqualTo("Value: 2\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"EXPLAIN PUT a 7", "EXPLAIN GET a", "FLUSH", "COMPACT", "SYNC", "CHECKPOINT /copy"})
    void commandThatWouldBypassTheTransactionIsRejected(String line) throws IOException {
        shell.type("BEGIN");

        assertThat(shell.type(line)).contains("cannot run inside a transaction");
        assertThat(other.type("GET a")).isEqualTo("Value: 1\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"COMMIT", "ROLLBACK"})
    void endWithoutBeginIsAnError(String line) throws IOException {
        assertThat(shell.type(line)).isEqualTo("Error: no transaction is open; BEGIN starts one\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUTT b 5", "BEGIN"})
    void typedMistakeLeavesTheTransactionOpen(String mistake) throws IOException {
        assertThat(shell.type("BEGIN", "PUT a 5", mistake)).contains("Error");

        assertThat(shell.prompt()).isEqualTo("txn> ");
        assertThat(shell.type("COMMIT", "GET a")).isEqualTo("Committed\nValue: 5\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BEGIN|PUT a 5|PUTT b 5|PUT c 5|COMMIT", "BEGIN NOW|PUT a 5|DELETE b|COMMIT"})
    void errorInAScriptPreventsAllWritesOfItsTransaction(String script) throws IOException {
        String output = new OpenShell(store, Listener.PROGRAM).type(script.split("\\|"));

        assertThat(output).contains("nothing was written").doesNotContain("Committed");
        assertThat(other.type("SCAN")).isEqualTo("a\t1\nb\t2\n");
    }

    @Test
    void errorInPastedLinesAbortsTheTransaction() throws IOException {
        shell.type("BEGIN", "PUT a 5");

        shell.paste("PUTT b 5", "PUT c 5");

        assertThat(shell.prompt()).isEqualTo("txn aborted> ");
        assertThat(shell.type("ROLLBACK", "SCAN")).isEqualTo("Rolled back\na\t1\nb\t2\n");
    }

    @Test
    void timeoutAbortsTheTransaction() throws IOException {
        OpenShell slow = new OpenShell(
                new ForwardingStore(store) {
                    @Override
                    public StoreTransaction beginTransaction(Duration timeout) throws IOException {
                        return super.beginTransaction(Duration.ofNanos(1));
                    }
                },
                Listener.PERSON);

        assertThat(slow.type("BEGIN", "GET a")).contains("open for more than 10 minutes");
        assertThat(slow.prompt()).isEqualTo("txn aborted> ");
    }

    @Test
    void failedCommitDoesNotClaimThatNothingWasWritten() throws IOException {
        OpenShell disconnected = new OpenShell(
                new ForwardingStore(store) {
                    @Override
                    public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
                        throw new IOException("the connection was lost");
                    }
                },
                Listener.PERSON);

        assertThat(disconnected.type("BEGIN", "PUT a 5", "COMMIT"))
                .contains("the commit was not confirmed", "the connection was lost")
                .doesNotContain("nothing was written");
    }

    @Test
    void failedBeginLeavesATransactionOnlyIfLinesAlreadyFollowIt() throws IOException {
        shell.type("BEGIN now");
        assertThat(shell.prompt()).isEqualTo("> ");

        shell.paste("BEGIN now", "PUT a 5");
        assertThat(shell.prompt()).isEqualTo("txn aborted> ");
    }

    @Test
    void ctrlCStopsAScanAndLeavesTheTransactionOpen() throws IOException {
        StopRequest stop = new StopRequest();
        OpenShell stoppable = new OpenShell(new StoppableStore(store, stop), Listener.PERSON);
        stoppable.type("BEGIN", "PUT a 5");

        stop.ask();
        assertThat(stoppable.type("SCAN")).isEqualTo("Error: stopped by Ctrl-C\n");
        stop.forget();

        assertThat(stoppable.type("COMMIT", "GET a")).isEqualTo("Committed\nValue: 5\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"QUIT", "# the end of the input"})
    void leavingRollsBackAndReportsIt(String last) throws IOException {
        assertThat(new TypedSession(store, 24, 80).answers("BEGIN", "PUT a 5", last))
                .contains("the transaction was rolled back");
        assertThat(store.get("a".getBytes(UTF_8))).asString(UTF_8).isEqualTo("1");
    }

    @Test
    void failedCommitIsSavedAsARollback(@TempDir Path directory) throws IOException {
        shell.type("BEGIN", "GET a", "PUT b 5");
        other.type("PUT a 9");

        shell.type("COMMIT", ":save " + directory.resolve("session"));

        assertThat(Files.readAllLines(directory.resolve("session")))
                .containsExactly("BEGIN", "GET a", "PUT b 5", "ROLLBACK");
    }

    @Test
    void typedPrefixDeletionNeedsConfirmation() throws IOException {
        assertThat(new TypedSession(store, 24, 80).answers("DELETE --prefix a", "n", "DELETE --prefix b", "y", "SCAN"))
                .contains("This cannot be undone", "not confirmed")
                .endsWith("Deleted\na\t1\n");
    }
}
