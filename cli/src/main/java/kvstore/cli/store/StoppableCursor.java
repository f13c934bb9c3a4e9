package kvstore.cli.store;

import java.io.IOException;
import kvstore.Cursor;
import kvstore.internal.ForwardingCursor;

/** A cursor whose {@link #next} throws once a {@link StopRequest} was made. */
final class StoppableCursor extends ForwardingCursor {
    private final StopRequest stop;

    StoppableCursor(Cursor cursor, StopRequest stop) {
        super(cursor);
        this.stop = stop;
    }

    @Override
    public boolean next() throws IOException {
        stop.check();
        return cursor.next();
    }
}
