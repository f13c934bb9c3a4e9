package kvstore.lab.damage;

/** Corruption that the file formats cannot detect. Each case is documented in {@code docs/labs/damage.md}. */
public enum DetectionLimit {
    /** The tail of a killed process's log is corrupt, and no later record shows that it was durable. */
    END_OF_A_KILLED_LOG,
    /** The newest log of a killed process is missing, while a sealed log is waiting to be flushed. */
    NEWEST_LOG_GONE
}
