package kvstore.course.learn;

/** A sequence of exercises with its own final test. The tracks of a week do not depend on each other. */
enum Track {
    /** In weeks 1 to 3, the naive store and the simple engine; in later weeks, all exercises. */
    MAIN,

    /** The tuned engine of weeks 1 to 3. */
    TUNED;

    /** Returns whether a source file or class of weeks 1 to 3 belongs to this track's engine. */
    boolean isInEngine(String fileOrClass) {
        String name = fileOrClass.replace('/', '.');
        return !name.contains("kvstore.naive.") && name.contains("kvstore.simple.") == (this == MAIN);
    }
}
