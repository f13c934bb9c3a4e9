package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import kvstore.StoreOptions;
import kvstore.cluster.group.Peers;
import kvstore.cluster.group.StoreMachine;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Member;
import kvstore.consensus.StateMachine;
import kvstore.net.Address;
import kvstore.net.link.Encryption;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Closing a member whose state machine cannot apply an entry, as on a full disk. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@LongTest
class FailedApplyIT {
    private final AtomicBoolean applying = new AtomicBoolean();

    @TempDir
    Path directory;

    @Test
    void memberClosesAlthoughAnEntryFailsDuringTheShutdown() throws Exception {
        Member self = TestCluster.newMember("n1");
        GroupSetup setup = new GroupSetup(UUID.randomUUID(), Peers.of(self), Peers.of(List.of(self)));
        StoreOptions options = TestCluster.options();
        StoreMachine data = new StoreMachine(
                new StateDirectories(directory.resolve("data"), options.disk()), options, (from, to, cancelled) -> {});
        CompletableFuture<GroupStore.Applied> write;

        try (Receiver receiver =
                        Receiver.listen(Address.parse(self.getLogAddress()), Encryption.NONE, TestCluster.STABLE);
                RatisMember<LogEntry, GroupStore.Applied> member = RatisMember.start(
                        directory, data.directory(), setup, options, failingDuringShutdown(data), receiver)) {
            Eventually.isTrue(member::leads);
            write = member.propose(data.nothing());
            Eventually.isTrue(applying::get);
        }

        assertThat(write).failsWithin(Duration.ofMinutes(1));
    }

    /** Returns a state machine whose first entry blocks until Ratis waits for it, and then fails. */
    @SuppressWarnings("unchecked")
    private <E, R> StateMachine<E, R> failingDuringShutdown(StateMachine<E, R> machine) {
        return (StateMachine<E, R>) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StateMachine.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("apply")) {
                        return method.invoke(machine, arguments);
                    }
                    applying.set(true);
                    Eventually.isTrue(() -> Thread.getAllStackTraces().values().stream()
                            .flatMap(Stream::of)
                            .anyMatch(frame -> frame.getMethodName().equals("stopAndJoin")));
                    throw new IOException("No space left on device");
                });
    }
}
