package kvstore.raft.sim;

import java.util.Optional;
import java.util.stream.LongStream;
import kvstore.raft.store.NodeFactory;

/** The runs of the debugging exercise. Its node implements basic Raft, without reads, snapshots or membership changes. */
public final class BrokenNodeRuns {
    /** The profile of the random runs. */
    public static final String PROFILE = "rivals";

    /** A short run in which the node fails as it is handed over. */
    public static final String REPORTED = """
            nodes n1 n2 n3 n4 n5
            n1 timeout
            n1 > n2
            n2 > n1
            n1 > n3
            n3 > n1
            c1 put x=1 at n1
            n1 > n2 #2
            n2 > n1
            n5 timeout
            n5 timeout
            n5 > n3 #2
            n3 > n5
            n5 > n4 #2
            n4 > n5
            n5 > n1 #3
            n1 timeout
            n1 > n3 #3
            n3 > n1
            n1 > n4 #4
            n4 > n1
            n1 > n3 #3
            n3 > n1
            n1 > n3 #3
            n3 > n1
            """;

    private BrokenNodeRuns() {}

    /** Returns the check that fails in {@link #REPORTED}, if any. */
    public static Optional<Failure> failureOfReportedRun(NodeFactory factory) {
        Run run = RunText.parse(REPORTED);
        return Replayer.play(new Run(run.setup().with(factory), run.steps())).failure();
    }

    /** Returns the first check that fails in the runs of the seeds from 1 on, if any. */
    public static Optional<Failure> failureOfRandomRuns(NodeFactory factory, int seeds) {
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(seed -> Profile.RIVALS.play(seed, factory).failure())
                .flatMap(Optional::stream)
                .findFirst();
    }
}
