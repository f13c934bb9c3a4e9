package kvstore.course.learn;

/** A sequence of exercises with its own final test. The tracks of a week do not depend on each other. */
enum Track {
    /** In weeks 1 to 6, 10 and 12, the naive and the simple code; in the others, all exercises but the project. */
    MAIN,

    /** In weeks 1, 2 and 7, one optional exercise that starts from an empty file. See {@link OwnDesign}. */
    OWN,

    /** The production code of weeks 1 to 6, 10 and 12. */
    TUNED,

    /** Week 9's final project, which continues the main path of weeks 1 to 8. */
    PROJECT;

    /** Returns whether a source file or class belongs to the program that this track builds. */
    boolean isInEngine(String fileOrClass) {
        String name = fileOrClass.replace('/', '.');
        if (isOwn(name)) {
            return this == OWN;
        }
        boolean isMain = name.contains("kvstore.simple.") || name.contains("kvstore.raft.");
        return !name.contains("kvstore.naive.") && isMain == (this != TUNED);
    }

    /** Returns whether a source file or class belongs to {@link #OWN} alone. */
    static boolean isOwn(String fileOrClass) {
        return fileOrClass.replace('/', '.').contains("kvstore.own.");
    }
}
