package kvstore.course.learn;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects the files of a new copy of week 7 or 8: the node and the week's tests. The simulator and the node's driver
 * stay in the repository, where {@link CopyBuild} finds their sources and {@link MavenFiles} their jar.
 */
final class RaftCopy {
    /** A copy that has this file has the whole module, as all copies had before version 0.7. */
    private static final String SIMULATOR = "week7-raft/src/main/java/kvstore/raft/sim/SimulatedCluster.java";

    /** Week 8 has all files with exercises of week 7, because it takes over their solutions. */
    private static final Pattern BOTH_WEEKS = Pattern.compile(
            "main/java/kvstore/(naive/|debug/|raft/[^/]+$|raft/store/LogStore\\.)|/(NodeHarness|RandomRuns|LastRun)\\.java");

    private static final Pattern WEEK7 = Pattern.compile("test/java/kvstore/naive/");
    private static final Pattern WEEK8 = Pattern.compile("main/java/kvstore/(raft/store/|simple/raft/RaftServer\\.)");

    private RaftCopy() {}

    /** Returns whether a new copy has a file of the module. */
    static boolean shows(Exercises exercises, String name) {
        return BOTH_WEEKS.matcher(name).find()
                || (exercises.week() == Week.WEEK7 ? WEEK7 : WEEK8)
                        .matcher(name)
                        .find()
                || exercises.tasks().stream()
                        .anyMatch(task -> exercises.files(task).contains(name))
                || Stream.concat(
                                exercises.tasks().stream().flatMap(task -> task.tests().stream()),
                                exercises.finalTests().stream())
                        .anyMatch(test -> name.endsWith("/" + ExportSources.fileOf(test)));
    }

    static boolean hasWholeModule(WorkingCopy copy) {
        return copy.files().exists(SIMULATOR);
    }
}
