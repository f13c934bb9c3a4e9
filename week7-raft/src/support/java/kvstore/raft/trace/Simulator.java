package kvstore.raft.trace;

import java.util.List;
import java.util.function.BooleanSupplier;

/** A deterministic, single-threaded Raft cluster simulator that checks invariants after every step. */
public interface Simulator {
    /** The name of the implementation class, which has a no-argument constructor. */
    String IMPLEMENTATION = "kvstore.raft.sim.SeedSimulator";

    /** Returns the names of the profiles. A profile focuses runs on one aspect of Raft. */
    List<String> profiles();

    /**
     * Runs consecutive seeds until a check fails or all have run. A failing run is shrunk.
     *
     * @param profile one of {@link #profiles}, or empty to rotate through all of them
     * @param impatient returns true when shrinking should stop
     */
    Findings search(String profile, long firstSeed, int seeds, BooleanSupplier impatient);

    /**
     * Replays a run from its text form, without shrinking it.
     *
     * @throws IllegalArgumentException if the text is not a valid run; the message identifies the line
     */
    Findings replay(String run);

    /**
     * Returns three variants of a run for each delivered message, in which that message is lost, delayed or duplicated.
     */
    List<Variant> variants(String run);
}
