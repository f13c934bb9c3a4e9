package kvstore.net.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kvstore.Durability;
import kvstore.ForwardingStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.ServedStore;
import kvstore.net.SteppedTime;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Found;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

/** Applies the same random writes to two stores: as one group, and one at a time. */
class MergedWritesTest {
    private static final List<String> KEYS = List.of("a", "b", "c");

    private final Random random = new Random(Setting.seed());
    private final SteppedTime time = new SteppedTime();

    /** A served store whose versions are translated to count from its first one, which depends on the real time. */
    private final class Server extends ForwardingStore {
        private final ServedChanges changes = new ServedChanges(this);
        private final GroupedWrites writes = new GroupedWrites(this, changes, Durability.SYNC, Runnable::run);
        private final long base = changes.versions().of(ByteString.EMPTY) - 1;
        private boolean failing;

        Server() throws IOException {
            super(StorageEngine.named("map")
                    .open(
                            Path.of("/data"),
                            StoreOptions.defaults()
                                    .withDisk(new SimulatedDisk())
                                    .withTimeSource(time)));
        }

        @Override
        public void write(WriteBatch batch) throws IOException {
            if (failing) {
                throw new IOException("injected failure");
            }
            super.write(batch);
        }

        List<Reply> apply(List<Write> group) {
            List<Reply> replies = new ArrayList<>();
            for (Write write : group) {
                Write.Builder own = write.toBuilder();
                own.getConditionsBuilderList().stream()
                        .filter(condition -> condition.getVersion() != 0)
                        .forEach(condition -> condition.setVersion(base + condition.getVersion()));
                writes.add(Request.newBuilder().setWrite(own).build(), reply -> replies.add(relative(reply)));
            }
            writes.begin();
            return replies;
        }

        private Reply relative(Reply reply) {
            if (reply.hasFailure()) {
                return reply;
            }
            Written.Builder written = reply.getWritten().toBuilder();
            written.setVersion(Math.max(0, written.getVersion() - base));
            written.getCurrentBuilder()
                    .setVersion(Math.max(0, written.getCurrent().getVersion() - base));
            return reply.toBuilder().setWritten(written).build();
        }

        long version(ByteString key) {
            return changes.versions().of(key) - base;
        }

        List<Found> state() throws IOException {
            List<Found> entries = new ArrayList<>();
            for (String key : KEYS) {
                entries.add(ServedStore.found(find(key.getBytes(UTF_8)), 0));
            }
            return entries;
        }
    }

    @Test
    void groupingChangesNoReplyAndNoState() throws IOException {
        try (Server merged = new Server();
                Server separate = new Server()) {
            for (int round = 0; round < Sample.of(200, 3_000); round++) {
                compareOneGroup(merged, separate);
            }
        }
    }

    /** Versions are not comparable after a failed commit, so each round uses new stores. */
    @Test
    void noReplyShowsTheChangesOfAFailedCommit() throws IOException {
        for (int round = 0; round < Sample.of(10, 500); round++) {
            try (Server merged = new Server();
                    Server separate = new Server()) {
                compareOneGroup(merged, separate);
                merged.failing = true;
                separate.failing = true;

                compareOneGroup(merged, separate);
            }
        }
    }

    private void compareOneGroup(Server merged, Server separate) throws IOException {
        time.sleep(random.nextInt(50));
        List<Write> group = new ArrayList<>();
        List<Reply> expected = new ArrayList<>();
        for (int left = 2 + random.nextInt(5); left > 0; left--) {
            Write write = randomWrite(separate);
            group.add(write);
            expected.addAll(separate.apply(List.of(write)));
        }

        assertThat(merged.apply(group)).as("the replies to %s", group).isEqualTo(expected);
        assertThat(merged.state()).as("the state after %s", group).isEqualTo(separate.state());
    }

    private Write randomWrite(Server current) {
        Write.Builder write = Write.newBuilder();
        for (int left = random.nextInt(3); left > 0; left--) {
            Condition.Builder condition = write.addConditionsBuilder().setKey(randomKey());
            switch (random.nextInt(5)) {
                case 0 -> condition.setAbsent(random.nextBoolean());
                case 1 -> condition.setVersion(0);
                case 2 -> condition.setVersion(current.version(condition.getKey()) - random.nextInt(2));
                case 3 -> condition.setDeadlineMillis(0);
                default -> condition.setValue(randomKey());
            }
        }
        for (int left = 1 + random.nextInt(2); left > 0; left--) {
            Change.Builder change = write.addChangesBuilder().setKey(randomKey());
            switch (random.nextInt(7)) {
                case 0 -> change.setKind(Change.Kind.DELETE);
                case 1 -> change.setKind(Change.Kind.TOUCH).setTtlMillis(50L * random.nextInt(3));
                case 2 -> change.setValue(randomKey()).setKeepTtl(true);
                case 3 -> change.clearKey(); // invalid
                default -> change.setValue(randomKey()).setTtlMillis(50L * random.nextInt(3));
            }
        }
        return write.build();
    }

    private ByteString randomKey() {
        return ByteString.copyFromUtf8(KEYS.get(random.nextInt(KEYS.size())));
    }
}
