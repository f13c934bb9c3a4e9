package kvstore.admin.inspect;

import java.util.ArrayList;
import java.util.List;
import kvstore.cli.terminal.DisplayWidth;

/** Line wrapping by display width, in which a character may take zero, one or two columns. */
final class LineWrapper {
    private LineWrapper() {}

    /** Wraps text to the given width, at a space where possible and otherwise within a word. */
    static List<String> of(String text, int columns) {
        List<String> lines = new ArrayList<>();
        int start = 0;
        int blank = -1;
        int width = 0;
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            if (text.charAt(at) == ' ') {
                blank = at;
            }
            width += DisplayWidth.of(text.codePointAt(at));
            if (width > columns && at > start) {
                boolean atBlank = blank > start;
                lines.add(text.substring(start, atBlank ? blank : at));
                start = atBlank ? blank + 1 : at;
                width = DisplayWidth.of(text.substring(start, Math.max(start, text.offsetByCodePoints(at, 1))));
            }
        }
        lines.add(text.substring(start));
        return lines;
    }
}
