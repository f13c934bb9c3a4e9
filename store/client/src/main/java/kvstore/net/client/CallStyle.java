package kvstore.net.client;

/** Whether the application waits for a write. Every write follows the earlier asynchronous writes. */
public enum CallStyle {
    /** Writes that start before this one ends are concurrent with it, so they need not wait for it. */
    BLOCKING,

    ASYNCHRONOUS
}
