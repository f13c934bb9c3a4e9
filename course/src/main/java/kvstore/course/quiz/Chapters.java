package kvstore.course.quiz;

/** Paths of the chapters that questions refer to, relative to the repository root. */
final class Chapters {
    static final String TORN_TAIL = "docs/week1/02-torn-tail-and-damage.md";
    static final String DURABILITY = "docs/week1/03-durability-modes.md";
    static final String MAP_STORE = "docs/deeper/week1/05-map-store.md";

    static final String VERSIONS = "docs/deeper/week2/02-memtable-and-versions.md";
    static final String TABLE = "docs/week2/01-table-to-the-byte.md";
    static final String FLUSH = "docs/week2/03-flush-and-recovery.md";
    static final String READS = "docs/week2/04-tombstones-and-reads.md";
    static final String TUNED_READS = "docs/deeper/week2/04-tombstones-and-reads.md";

    static final String FILTERS = "docs/week3/01-filters.md";
    static final String BLOCKS = "docs/deeper/week3/02-blocks-and-compression.md";
    static final String MANIFEST = "docs/deeper/week3/04-manifest.md";
    static final String COMPACTION = "docs/deeper/week3/05-compaction.md";
    static final String AMPLIFICATION = "docs/deeper/week3/06-amplification.md";

    static final String COMMANDS = "docs/week4/01-commands-as-bytes.md";
    static final String LOST_ANSWERS = "docs/week4/03-lost-answers.md";
    static final String TOO_MUCH = "docs/deeper/week4/04-too-many-too-much.md";

    static final String RING = "docs/week5/01-which-server.md";
    static final String REBALANCING = "docs/week5/03-moving.md";
    static final String WHICH_SERVER = "docs/deeper/week5/01-which-server.md";
    static final String ONE_STORE = "docs/week5/02-one-store.md";
    static final String CLIENT_SHARDING = "docs/deeper/week5/02-one-store.md";

    static final String LOG_SHIPPING = "docs/week6/01-copy-while-it-changes.md";
    static final String ACKNOWLEDGEMENTS = "docs/week6/02-who-has-a-write.md";
    static final String FENCING = "docs/week6/03-two-leaders.md";
    static final String COPIES = "docs/deeper/week6/01-copy-while-it-changes.md";
    static final String CONFIRMED = "docs/deeper/week6/02-who-has-a-write.md";
    static final String TWO_LEADERS = "docs/deeper/week6/03-two-leaders.md";

    static final String LOG = "docs/week7/02-log-and-commit.md";
    static final String LOST_WRITES = "docs/week7/03-one-in-500.md";
    static final String IMPROVEMENTS = "docs/week7/05-improvements.md";

    static final String READS_OF_A_LEADER = "docs/week8/01-reads.md";
    static final String RAFT_SNAPSHOTS = "docs/week8/02-snapshots.md";
    static final String MEMBERS = "docs/week8/03-members.md";

    static final String STATE_MACHINE = "docs/deeper/week9/02-state-machine.md";
    static final String SHARDS = "docs/deeper/week9/03-shards-and-placement.md";

    static final String ACCESS_CONTROL = "docs/deeper/week10/01-certificates.md";
    static final String MONITORING = "docs/deeper/week10/02-monitoring.md";
    static final String BACKUP = "docs/deeper/week10/03-backup.md";
    static final String UPGRADES = "docs/deeper/week10/04-upgrades.md";

    static final String ANOMALIES = "docs/week11/01-anomalies.md";
    static final String VALIDATION = "docs/week11/02-validation.md";
    static final String PHANTOMS = "docs/week11/03-phantoms.md";
    static final String CHECKER = "docs/week11/04-checker.md";

    private Chapters() {}
}
