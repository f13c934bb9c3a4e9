package kvstore.lab.bugs;

import java.util.List;
import java.util.stream.Collectors;
import kvstore.lab.Promise;

/** A deliberate bug (a mutant) in an engine or another module of the store. */
public sealed interface Bug extends Mutation permits PlantedBug, TestedBug {
    /** Returns all bugs, in the order of {@code bugs.txt}. */
    static List<Bug> all() {
        return BugFiles.readAll();
    }

    /** Returns the named bug, or throws an {@link IllegalArgumentException} that lists the valid names. */
    static Bug named(String name) {
        List<Bug> all = all();
        return all.stream()
                .filter(bug -> bug.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no such bug: bug=" + name + "; there are "
                        + all.stream().map(Bug::name).collect(Collectors.joining(", "))));
    }

    /** Returns a description of the defect. */
    String what();

    /** Returns the impact on users. */
    String cost();

    /** Returns the guarantee that the bug violates. */
    Promise promise();

    /** Returns the affected engines, or the affected module. */
    List<String> places();

    /** Returns the name of the experiment or test that detects the bug. */
    String finder();
}
