package kvstore.lab.bugs;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import kvstore.raft.trace.Simulator;

/**
 * A deliberate bug in the Raft node. A short recorded run demonstrates it, and the simulator can find such runs itself.
 *
 * @param what a description of the defect
 * @param rule the number of the rule that the bug violates
 * @param check the check that fails, such as {@code ES}
 * @param profile the simulation profile that detects the bug soonest
 * @param run the shortest run that triggers the bug, as text
 */
public record RaftBug(
        String name, String what, int rule, String check, String profile, String run, List<SourceChange> changes)
        implements Mutation {
    private static final String DIRECTORY = "raft/";

    public RaftBug {
        changes = List.copyOf(changes);
    }

    /** Returns all Raft bugs, in the order of {@code raft/bugs.txt}. */
    public static List<RaftBug> all() {
        return BugFiles.text(DIRECTORY + BugFiles.LIST)
                .lines()
                .map(RaftBug::read)
                .toList();
    }

    private static RaftBug read(String name) {
        List<String> lines =
                BugFiles.text(DIRECTORY + name + BugFiles.ENDING).lines().toList();
        Map<String, String> header = BugFile.header(name, lines);
        return new RaftBug(
                name,
                BugFile.field(name, header, "what"),
                Integer.parseInt(BugFile.field(name, header, "rule")),
                BugFile.field(name, header, "check"),
                BugFile.field(name, header, "profile"),
                BugFiles.text(DIRECTORY + name + ".run"),
                BugFile.changes(name, lines.subList(header.size(), lines.size())));
    }

    /** Returns a simulator whose nodes have this bug. The original classes are unaffected. */
    public Simulator plant(SourceTree sources) throws IOException {
        return simulator(sources, name, changes);
    }

    /**
     * Returns a simulator whose nodes have the given changes.
     *
     * @param name the name of the changes in error messages
     */
    public static Simulator simulator(SourceTree sources, String name, List<SourceChange> changes) throws IOException {
        record Changes(String name, List<SourceChange> changes) implements Mutation {}
        try {
            return MutatedSimulator.simulator(new BugInjector(sources).classes(new Changes(name, changes)));
        } catch (ReflectiveOperationException e) {
            throw new BugNotPlantedException(name, "the simulator cannot be loaded: " + e);
        }
    }
}
