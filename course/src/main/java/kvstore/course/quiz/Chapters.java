package kvstore.course.quiz;

/** Paths of the chapters that questions refer to, relative to the repository root. */
final class Chapters {
    static final String TORN_TAIL = "docs/week1/02-torn-tail-and-damage.md";
    static final String DURABILITY = "docs/week1/03-durability-modes.md";

    static final String TABLE = "docs/week2/01-table-to-the-byte.md";
    static final String FLUSH = "docs/week2/03-flush-and-recovery.md";
    static final String READS = "docs/week2/04-tombstones-and-reads.md";

    static final String FILTERS = "docs/week3/01-filters.md";
    static final String BLOCKS = "docs/week3/02-blocks.md";
    static final String MANIFEST = "docs/week3/03-manifest.md";
    static final String COMPACTION = "docs/week3/04-compaction.md";

    static final String COMMANDS = "docs/week4/01-commands-as-bytes.md";
    static final String LOST_ANSWERS = "docs/week4/03-lost-answers.md";

    static final String RING = "docs/week5/01-which-server.md";
    static final String REBALANCING = "docs/week5/03-moving.md";
    static final String ONE_STORE = "docs/week5/02-one-store.md";

    static final String LOG_SHIPPING = "docs/week6/01-copy-while-it-changes.md";
    static final String ACKNOWLEDGEMENTS = "docs/week6/02-who-has-a-write.md";
    static final String FENCING = "docs/week6/03-two-leaders.md";

    static final String LOG = "docs/week7/02-log-and-commit.md";
    static final String LOST_WRITES = "docs/week7/03-one-in-500.md";
    static final String IMPROVEMENTS = "docs/week7/05-improvements.md";

    static final String READS_OF_A_LEADER = "docs/week8/01-reads.md";
    static final String RAFT_SNAPSHOTS = "docs/week8/02-snapshots.md";
    static final String MEMBERS = "docs/week8/03-members.md";

    static final String PROJECT = "docs/week9/project.md";

    static final String PASSWORD = "docs/week10/01-password.md";
    static final String METRICS = "docs/week10/02-metrics.md";
    static final String BACKUP = "docs/week10/03-backup.md";
    static final String SHUTDOWN = "docs/week10/04-shutdown.md";

    static final String ANOMALIES = "docs/week11/01-anomalies.md";
    static final String VALIDATION = "docs/week11/02-validation.md";
    static final String PHANTOMS = "docs/week11/03-phantoms.md";
    static final String CHECKER = "docs/week11/04-checker.md";

    private Chapters() {}
}
