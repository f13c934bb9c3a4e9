package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.v1.Member;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The leader of real Ratis members fails at a random point while it replaces the voter n3 by n4. */
@LongTest
@Timeout(1_200)
class InterruptedChangeIT {
    private static final String BEFORE_APPEND = "RaftServerImpl.appendEntries";

    /** Two steps have two configuration entries each. */
    private static final int ENTRIES = 4;

    private static final int FOLLOWERS = 3;

    @TempDir
    private Path directory;

    static Stream<Arguments> failures() {
        Random random = new Random(Setting.seed());
        return IntStream.range(0, Sample.of(2, 12))
                .mapToObj(i -> Arguments.of(
                        i % 2 == 0,
                        1 + random.nextInt(ENTRIES),
                        1 + random.nextInt(FOLLOWERS - 1),
                        random.nextBoolean()));
    }

    @ParameterizedTest(name = "learners: {0}; entry {1} reaches {2} followers; restart: {3}")
    @MethodSource("failures")
    void survivorsElectALeaderThatCompletesTheChange(boolean withLearners, int entry, int recipients, boolean restart)
            throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            List<Member> old = group.members();
            Member added = TestGroup.newMember("n4");
            group.start(added, List.of());
            group.change(old, withLearners ? List.of(added) : List.of());
            Members wanted =
                    new Members(List.of(old.get(0), old.get(1), added), withLearners ? old.subList(2, 3) : List.of());
            GroupMember leader = group.elect("n1");
            group.write(TestGroup.put("earlier", "kept"));
            CompletableFuture<Void> cutOff = cutOffLeader(leader.lastIndex(), entry, recipients);
            Thread change = new Thread(() -> {
                try {
                    leader.configuration().change(wanted);
                } catch (IOException e) {
                    cutOff.completeExceptionally(e); // a failure is expected only after the cutoff
                }
            });
            change.start();
            cutOff.get();

            group.stop("n1");
            change.join();
            if (restart) {
                group.stopAll();
                group.start("n2");
                group.start("n3");
                group.start(added, List.of());
            }

            group.elect("n2");
            group.change(wanted.voters(), wanted.learners());
            assertThat(group.leader().configuration().members().voters())
                    .containsExactlyInAnyOrderElementsOf(wanted.voters());
            assertThat(TestGroup.get(group.leader(), "earlier")).isEqualTo("kept");
        } finally {
            CodeInjectionForTesting.remove(BEFORE_APPEND);
        }
    }

    /** Drops all requests of n1 once the given configuration entry after {@code lastIndex} has reached enough followers. */
    private static CompletableFuture<Void> cutOffLeader(long lastIndex, int entry, int recipients) {
        CompletableFuture<Void> cutOff = new CompletableFuture<>();
        Map<Object, Set<Long>> received = new HashMap<>();
        CodeInjectionForTesting.put(BEFORE_APPEND, (follower, leader, more) -> {
            synchronized (received) {
                if (cutOff.isDone() && leader.toString().equals("n1")) {
                    throw new IllegalStateException("the request is lost");
                }
                Set<Long> indexes = received.computeIfAbsent(follower, unused -> new HashSet<>());
                for (LogEntryProto each : ((AppendEntriesRequestProto) more[1]).getEntriesList()) {
                    if (each.hasConfigurationEntry() && each.getIndex() > lastIndex) {
                        indexes.add(each.getIndex());
                    }
                }
                long reached = received.values().stream()
                        .filter(all -> all.size() >= entry)
                        .count();
                return reached >= recipients && cutOff.complete(null);
            }
        });
        return cutOff;
    }
}
