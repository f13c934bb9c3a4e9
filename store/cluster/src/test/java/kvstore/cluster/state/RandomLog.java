package kvstore.cluster.state;

import static kvstore.cluster.state.TestStore.bytes;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.v1.LogEntry;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;

/** Generates random log entries with conditions, TTLs, touches, batches and retried writes. */
final class RandomLog {
    private static final int CLIENTS = 3;
    private static final int KEYS = 12;

    private final Random random;
    private final int keys;
    private final List<Write> sent = new ArrayList<>();
    private long clock;
    private long lastNumber;

    /** A plausible version of an existing key. */
    private long version;

    RandomLog(Random random) {
        this(random, KEYS);
    }

    RandomLog(Random random, int keys) {
        this.random = random;
        this.keys = keys;
    }

    LogEntry next(long lastRevision) {
        version = lastRevision;
        clock += random.nextInt(50) == 0 ? TimeUnit.MINUTES.toMillis(4) : random.nextInt(60);
        LogEntry.Builder entry = LogEntry.newBuilder().setClockMillis(clock);
        if (random.nextInt(10) == 0 || lastNumber == 0) {
            entry.setNewClients(1 + random.nextInt(2));
        }
        for (int left = random.nextInt(5); left > 0; left--) {
            entry.addWrites(
                    sent.isEmpty() || random.nextInt(5) > 0
                            ? newWrite()
                            : sent.get(sent.size() - 1 - random.nextInt(Math.min(sent.size(), 20))));
        }
        return entry.build();
    }

    private Write newWrite() {
        Write.Builder write = Write.newBuilder()
                .setClient(Math.max(1, version / 40 + random.nextInt(CLIENTS)))
                .setNumber(++lastNumber)
                .setWaitingFrom(Math.max(0, lastNumber - random.nextInt(20)));
        for (int conditions = random.nextInt(3); conditions > 0; conditions--) {
            write.addConditions(condition());
        }
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            write.addChanges(change());
        }
        sent.add(write.build());
        return write.build();
    }

    private Condition.Builder condition() {
        Condition.Builder condition = Condition.newBuilder().setKey(bytes(key()));
        return switch (random.nextInt(4)) {
            case 0 -> condition.setAbsent(true);
            case 1 -> condition.setAbsent(false);
            case 2 -> condition.setVersion(Math.max(0, version - random.nextInt(4)));
            default -> condition.setValue(bytes(value()));
        };
    }

    private Change.Builder change() {
        Change.Builder change = Change.newBuilder().setKey(bytes(key()));
        int kind = random.nextInt(8);
        if (kind == 0) {
            return change.setKind(Change.Kind.DELETE);
        }
        if (random.nextBoolean()) {
            change.setTtlMillis(1 + random.nextInt(200));
        } else if (random.nextInt(3) == 0) {
            change.setKeepTtl(true);
        }
        return kind == 1 ? change.setKind(Change.Kind.TOUCH) : change.setValue(bytes(value()));
    }

    private String key() {
        return "k" + random.nextInt(keys);
    }

    private String value() {
        return "v" + random.nextInt(3);
    }
}
