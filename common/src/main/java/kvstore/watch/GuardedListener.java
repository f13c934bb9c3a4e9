package kvstore.watch;

import kvstore.io.internal.EngineLog;

/** Catches and logs a listener's exceptions, which the store would otherwise treat as its own failure and stop. */
record GuardedListener(StoreListener listener) implements StoreListener {
    private static final EngineLog LOG = new EngineLog(GuardedListener.class);

    @Override
    public void happened(StoreEvent event) {
        try {
            listener.happened(event);
        } catch (RuntimeException | Error e) {
            LOG.warn("a listener failed at {}", event, e);
        }
    }

    @Override
    public StoreListener harmless() {
        return this;
    }
}
