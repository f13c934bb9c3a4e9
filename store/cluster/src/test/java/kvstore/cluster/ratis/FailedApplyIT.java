package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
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
import kvstore.consensus.Configuration;
import kvstore.consensus.StateMachine;
import kvstore.net.Address;
import kvstore.net.link.Encryption;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Closing a member whose state machine cannot apply an entry, as on a full disk. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@LongTest
class FailedApplyIT {
    private final UUID group = UUID.randomUUID();
    private final AtomicBoolean applying = new AtomicBoolean();
    private final AtomicBoolean failed = new AtomicBoolean();

    @TempDir
    Path directory;

    @Test
    void memberClosesAlthoughAnEntryFailsDuringTheShutdown() throws Exception {
        CompletableFuture<GroupStore.Applied> write = closeWhileApplying("apply", _ -> {});

        assertThat(write).failsWithin(Duration.ofMinutes(1));
    }

    @Test
    void memberClosesAlthoughItsConfigurationCannotBeStoredDuringTheShutdown() throws Exception {
        Path blocked = RatisSettings.logOf(directory, group).resolve("raft-meta.conf.tmp");

        var _ = closeWhileApplying("none", member -> {
            Files.createDirectories(blocked.resolve("entry")); // unlike missing rights, this also stops root
            commitAConfiguration(member);
        });

        assertThat(blocked).isNotEmptyDirectory();
    }

    /** Ratis handles this exception like that of a log segment that it cannot read. */
    @Test
    void memberClosesAlthoughItsApplyThreadFailsOutsideAWrite() throws Exception {
        CompletableFuture<GroupStore.Applied> write =
                closeWhileApplying("advance", FailedApplyIT::commitAConfiguration);

        assertThat(write).isDone();
        assertThat(failed).isTrue();
    }

    private static void commitAConfiguration(RatisMember<?, ?> member) throws Exception {
        long last = member.committed();
        Configuration moved = new Configuration(Peers.of(List.of(TestGroup.newMember("n1"))), List.of());
        Thread.ofVirtual().start(new FutureTask<>(() -> {
            member.change(moved);
            return null;
        }));
        Eventually.isTrue(() -> member.committed() > last);
    }

    /** Closes a member whose first write is still being applied, and returns that write. */
    private CompletableFuture<GroupStore.Applied> closeWhileApplying(
            String failingMethod, ThrowingConsumer<RatisMember<?, ?>> beforeClosing) throws Exception {
        Member self = TestGroup.newMember("n1");
        GroupSetup setup = new GroupSetup(group, Peers.of(self), Peers.of(List.of(self)));
        StoreOptions options = TestCluster.options();
        StoreMachine data = new StoreMachine(
                new StateDirectories(directory.resolve("data"), options.disk()), options, (from, to, cancelled) -> {});

        try (Receiver receiver =
                        Receiver.listen(Address.parse(self.getLogAddress()), Encryption.NONE, TestCluster.STABLE);
                RatisMember<LogEntry, GroupStore.Applied> member = RatisMember.start(
                        directory,
                        data.directory(),
                        setup,
                        options,
                        blockedUntilShutdown(data, failingMethod),
                        receiver)) {
            Eventually.isTrue(member::leads);
            CompletableFuture<GroupStore.Applied> write = member.propose(data.nothing());
            Eventually.isTrue(applying::get);
            beforeClosing.accept(member);
            return write;
        }
    }

    /** Returns a state machine whose first entry blocks until Ratis waits for it. */
    @SuppressWarnings("unchecked")
    private <E, R> StateMachine<E, R> blockedUntilShutdown(StateMachine<E, R> machine, String failingMethod) {
        return (StateMachine<E, R>) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StateMachine.class}, (proxy, method, arguments) -> {
                    if (failingMethod.equals("advance")
                            && applying.get()
                            && StackWalker.getInstance()
                                    .walk(frames -> frames.anyMatch(
                                            frame -> frame.getMethodName().equals("notifyTermIndexUpdated")))) {
                        failed.set(true);
                        throw new IllegalStateException("Input/output error");
                    }
                    if (!method.getName().equals("apply")) {
                        return method.invoke(machine, arguments);
                    }
                    applying.set(true);
                    Eventually.isTrue(() -> Thread.getAllStackTraces().values().stream()
                            .flatMap(Stream::of)
                            .anyMatch(frame -> frame.getMethodName().equals("stopAndJoin")));
                    if (failingMethod.equals("apply")) {
                        throw new IOException("No space left on device");
                    }
                    return method.invoke(machine, arguments);
                });
    }
}
