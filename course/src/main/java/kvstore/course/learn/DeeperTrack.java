package kvstore.course.learn;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The production code that a week's copy could contain until version 0.9, which had exercises in it. The packages are
 * those of the released versions, and do not follow later changes of {@code store/}.
 *
 * @param packages a regular expression for the packages directly below {@code kvstore}
 * @param modules the modules that have this code, which an old solution of the main path may still use
 */
record DeeperTrack(Week week, String packages, List<String> modules) {
    /** The directory of a copy that keeps these files. It is not compiled, and Git does not ignore it. */
    static final String DIRECTORY = "deeper-track";

    static DeeperTrack of(Week week) {
        return switch (week) {
            case WEEK1 -> of(week, "map|wal", "wal");
            case WEEK2 -> of(week, "lsm|memtable|sorted|sstable", "lsm");
            case WEEK3 -> of(week, "compaction|compress|filter|leveled|simulate|table", "leveled");
            case WEEK4 -> of(week, "cluster|net", "client", "server", "redis");
            case WEEK5 -> of(week, "hashing|sharded", "sharded");
            case WEEK6 -> of(week, "replication", "standby");
            case WEEK7, WEEK8 -> of(week, "(?!)");
            case WEEK9 -> of(week, "cluster|consensus", "cluster");
            case WEEK10 -> of(week, "production", "operations");
            case WEEK11 -> of(week, "transactions|view", "view");
            case WEEK12 -> of(week, "etcd", "etcd");
        };
    }

    private static DeeperTrack of(Week week, String packages, String... modules) {
        return new DeeperTrack(
                week, packages, Stream.of(modules).map(name -> "store/" + name).toList());
    }

    /** Returns the production modules of the week that builds an artifact; empty if no week does. */
    static List<String> modulesBeside(String artifact) {
        return Arrays.stream(Week.values())
                .filter(week -> week.module().equals(artifact))
                .findFirst()
                .map(week -> of(week).modules)
                .orElse(List.of());
    }

    /** Returns whether a file of a copy is in one of the packages. */
    boolean contains(String name) {
        return name.matches("[^/]+/src/\\w+/\\w+/kvstore/(" + packages + ")/.*");
    }

    /** Moves the packages to {@link #DIRECTORY}, with the student's own tests of them. */
    void retire(WorkingCopy copy, Consumer<String> notes) throws IOException {
        Pattern use = Pattern.compile("\\bkvstore\\.(" + packages + ")\\.");
        List<String> sources = copy.sources();
        List<String> production = sources.stream().filter(this::contains).toList();
        if (production.isEmpty()) {
            return;
        }
        for (String name : sources) { // first, so that an interrupted move is continued
            if (name.contains("/src/test/")
                    && !contains(name)
                    && !Track.MAIN.isInEngine(name)
                    && !copy.origins().has(name)
                    && use.matcher(copy.files().read(name)).find()) {
                move(copy.files(), name);
            }
        }
        for (String name : production) {
            move(copy.files(), name);
        }
        notes.accept("Note: the production code no longer has exercises. Your files of it were moved to "
                + copy.shown(DIRECTORY) + ", which is not compiled. To finish them, see docs/operate/upgrades.md.");
    }

    /** Git can bring back another version of a file that has moved before. Both are kept. */
    private static void move(CopyFiles files, String name) throws IOException {
        String target = DIRECTORY + "/" + name;
        for (int n = 2; files.exists(target) && !files.read(target).equals(files.read(name)); n++) {
            target = DIRECTORY + "/" + name + "." + n;
        }
        files.move(name, target);
    }
}
