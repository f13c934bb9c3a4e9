package kvstore.course.learn;

/** A sequence of exercises with its own final test. The tracks of a week do not depend on each other. */
enum Track {
    /** The guided exercises, and week 9's final project. */
    MAIN,

    /** In weeks 1 to 3 and 7, one optional exercise that starts from an empty file. See {@link OwnDesign}. */
    OWN;

    /** Returns whether a source file or class belongs to the program that this track builds. */
    boolean isInEngine(String fileOrClass) {
        String name = fileOrClass.replace('/', '.');
        if (isOwn(name)) {
            return this == OWN;
        }
        return name.contains("kvstore.simple.") || name.contains("kvstore.raft.");
    }

    /** Returns whether a source file or class belongs to {@link #OWN} alone. */
    static boolean isOwn(String fileOrClass) {
        return fileOrClass.replace('/', '.').contains("kvstore.own.");
    }
}
