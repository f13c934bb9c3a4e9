package kvstore.lab.bugs;

import java.io.IOException;

/** Thrown if a bug cannot be planted because the sources or the compiler are missing, or the sources have changed. */
public final class BugNotPlantedException extends IOException {
    private static final long serialVersionUID = 1;

    BugNotPlantedException(String bug, String why) {
        super("the bug " + bug + " cannot be planted: " + why);
    }
}
