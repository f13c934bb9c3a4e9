package kvstore.etcd.mvcc;

import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.compact;
import static kvstore.etcd.testing.Requests.grant;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import kvstore.cluster.state.Settings;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.testing.RandomRequests;
import kvstore.etcd.testing.Requests;
import kvstore.etcd.v1.Command;
import kvstore.etcd.v1.CommandResult;
import kvstore.etcd.v3.Event;
import kvstore.etcd.v3.LeaseGrantRequest;
import kvstore.etcd.v3.LeaseLeasesRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Merging is invisible: commands that share a log entry behave as if each had its own. */
class MergedCommandsTest {
    private static final List<ByteString> KEYS = List.of(bytes("a"), bytes("b"), bytes("c"));

    private final Random random = new Random(Setting.seed());
    private final RandomRequests requests = new RandomRequests(random.nextLong(), KEYS);

    @ParameterizedTest
    @ValueSource(ints = {Settings.EXTENSION, Settings.UPGRADED_EXTENSION})
    void responsesEventsAndRecordsDoNotDependOnMerging(int format) throws IOException {
        try (LocalReplica merged = new LocalReplica(format);
                LocalReplica serial = new LocalReplica(format)) {
            for (int round = 0; round < Sample.of(50, 1_000); round++) {
                long before = serial.revision();
                requests.observe(before + 2); // so that commands also name the revisions of their own entry
                List<Command> commands = Stream.generate(this::nextCommand)
                        .limit(2L + random.nextInt(12))
                        .toList();
                long millis = random.nextInt(1_200); // leases expire, and compactions become due
                merged.elapse(millis);
                serial.elapse(millis);

                List<CommandResult> expected = new ArrayList<>();
                for (Command command : commands) {
                    expected.addAll(serial.entry(List.of(command.toByteString())));
                }
                List<CommandResult> actual = merged.entry(
                        commands.stream().map(Command::toByteString).toList());

                assertThat(Outcome.of(actual, merged, before))
                        .as("round %d: %s", round, commands)
                        .isEqualTo(Outcome.of(expected, serial, before));
            }
            assertThat(serial.revision()).as("many commands were valid").isGreaterThan(20);
        }
    }

    private record Outcome(List<CommandResult> results, List<Event> events, Map<String, String> records) {
        static Outcome of(List<CommandResult> results, LocalReplica replica, long revisionBefore) throws IOException {
            long from = Math.max(revisionBefore + 1, replica.read(Budget.UNLIMITED, MvccKeys::compactRevision));
            return new Outcome(results, replica.events(from), replica.records());
        }
    }

    /** Returns a command of an administrator, or of a user who may write only one of the keys. */
    private Command nextCommand() {
        Command.Builder command = Requests.wrap(Command.newBuilder(), nextRequest());
        if (random.nextInt(4) == 0) {
            command.getAllowedBuilder().addPrefixes(KEYS.get(random.nextInt(KEYS.size())));
        }
        return command.build();
    }

    private Message nextRequest() {
        Message request = requests.next();
        if (request instanceof LeaseLeasesRequest) { // never in the log
            return compact(requests.revision() - random.nextInt(6)).build();
        }
        if (request instanceof LeaseGrantRequest lease && lease.getTTL() <= EtcdLimits.MAX_TTL_SECONDS) {
            return grant(lease.getID(), 1L + random.nextInt(6)).build();
        }
        return request instanceof RangeRequest range
                ? Requests.txn(range.toBuilder()).build()
                : request;
    }
}
