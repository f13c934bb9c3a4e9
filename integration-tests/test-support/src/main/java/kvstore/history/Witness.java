package kvstore.history;

/** A timestamped observation that can serve as evidence of a violation. */
public sealed interface Witness permits Call, LockTenure, Notification {
    /** The start time on the shared clock. */
    long began();

    /** Returns a readable description, without the time. */
    String describe();
}
