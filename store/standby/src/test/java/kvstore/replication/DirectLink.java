package kvstore.replication;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.replication.v1.FetchReply;
import kvstore.replication.v1.FetchRequest;
import org.jspecify.annotations.Nullable;

/** A link to an in-process primary. */
final class DirectLink implements LeaderLink {
    @Nullable
    LeadingStore leader;

    /** Runs before each entry that is copied. */
    Step beforeEntry = () -> {};

    /** Hook for simulating a concurrent action. */
    interface Step {
        void run() throws IOException;
    }

    DirectLink(LeadingStore leader) {
        this.leader = leader;
    }

    private LeadingStore reached() throws LeaderAwayException {
        LeadingStore there = leader;
        if (there == null) {
            throw new LeaderAwayException("away", new IOException("away"));
        }
        return there;
    }

    @Override
    public FetchReply fetch(FetchRequest request) throws IOException {
        return reached().fetch(request);
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        Cursor cursor = reached().scan(range);
        return new Cursor() {
            @Override
            public boolean next() throws IOException {
                beforeEntry.run();
                reached();
                return cursor.next();
            }

            @Override
            public byte[] key() {
                return cursor.key();
            }

            @Override
            public byte[] value() {
                return cursor.value();
            }

            @Override
            public Optional<Instant> expiry() {
                return cursor.expiry();
            }

            @Override
            public void close() throws IOException {
                cursor.close();
            }
        };
    }

    @Override
    public String address() {
        return "leader:1";
    }

    @Override
    public void close() {}
}
