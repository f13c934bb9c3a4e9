package kvstore.course.learn;

import java.util.List;

/**
 * The line range of an exercise in a source file, excluding its two markers.
 *
 * @param task the task name
 * @param begin the zero-based index of the first line
 * @param end the index of the end marker, one past the last line
 * @param indentation the markers' leading whitespace
 */
record Region(String task, int begin, int end, String indentation) {
    /** Returns a view of this region's lines. */
    List<String> in(List<String> lines) {
        return lines.subList(begin, end);
    }

    void replace(List<String> lines, List<String> body) {
        in(lines).clear();
        lines.addAll(begin, body);
    }
}
