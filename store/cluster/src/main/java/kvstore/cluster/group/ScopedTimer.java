package kvstore.cluster.group;

/** One group's view of a timer that it shares with others. Closing it cancels only its own tasks. Thread-safe. */
public final class ScopedTimer implements Timer {
    private final Timer shared;
    private volatile boolean closed;

    public ScopedTimer(Timer shared) {
        this.shared = shared;
    }

    @Override
    public long nanoTime() {
        return shared.nanoTime();
    }

    @Override
    public boolean after(long millis, Runnable work) {
        return !closed && shared.after(millis, () -> runIfOpen(work));
    }

    @Override
    public boolean atNextTick(long periodMillis, Runnable work) {
        return !closed && shared.atNextTick(periodMillis, () -> runIfOpen(work));
    }

    private void runIfOpen(Runnable work) {
        if (!closed) {
            work.run();
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
