package kvstore.lab.bugs;

import java.util.List;

/** A set of source changes that models a plausible programming error. */
public interface Mutation {
    /** Returns the name used on the command line, such as {@code tombstone-dropped}. */
    String name();

    /** Returns the source changes, which must all be applied together. */
    List<SourceChange> changes();
}
