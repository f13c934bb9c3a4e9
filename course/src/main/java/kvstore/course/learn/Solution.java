package kvstore.course.learn;

import java.util.List;

/**
 * The reference solution of one region of an exercise.
 *
 * @param file the file's name in a working copy
 * @param line the number of the first line
 */
record Solution(String file, int line, List<String> lines) {
    Solution {
        lines = List.copyOf(lines);
    }
}
