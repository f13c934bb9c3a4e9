package kvstore.net.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits an inline command into words. Quoted words may contain spaces. Double quotes support the escapes {@code \n},
 * {@code \r}, {@code \t}, {@code \b}, {@code \a} and {@code \xHH}.
 */
final class InlineCommand {
    private final String line;
    private final List<byte[]> words = new ArrayList<>();
    private int at;

    private InlineCommand(String line) {
        this.line = line;
    }

    /**
     * Splits a line.
     *
     * @param line each character is one byte
     * @throws MalformedCommandException if a quote is not closed, or a closing quote is not followed by whitespace
     */
    static List<byte[]> words(String line) {
        return new InlineCommand(line).split();
    }

    private List<byte[]> split() {
        while (true) {
            while (at < line.length() && isBlank(line.charAt(at))) {
                at++;
            }
            if (at == line.length()) {
                return words;
            }
            words.add(word().getBytes(ISO_8859_1));
        }
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        while (at < line.length() && !isBlank(line.charAt(at))) {
            char c = line.charAt(at++);
            if (c == '"' || c == '\'') {
                quoted(c, word);
                return word.toString();
            }
            word.append(c);
        }
        return word.toString();
    }

    /** Reads the quoted rest of a word. The closing quote ends the word. */
    private void quoted(char quote, StringBuilder word) {
        while (at < line.length()) {
            char c = line.charAt(at++);
            if (c == quote) {
                if (at < line.length() && !isBlank(line.charAt(at))) {
                    break;
                }
                return;
            }
            word.append(c == '\\' && at < line.length() ? escaped(quote) : c);
        }
        throw new MalformedCommandException("unbalanced quotes in request");
    }

    private char escaped(char quote) {
        char next = line.charAt(at);
        if (quote == '\'') {
            // Only the quote itself can be escaped here.
            at += next == '\'' ? 1 : 0;
            return next == '\'' ? '\'' : '\\';
        }
        if (next == 'x' && at + 2 < line.length() && isHex(line.charAt(at + 1)) && isHex(line.charAt(at + 2))) {
            char value = (char) Integer.parseInt(line.substring(at + 1, at + 3), 16);
            at += 3;
            return value;
        }
        at++;
        return switch (next) {
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'b' -> '\b';
            case 'a' -> 7;
            default -> next;
        };
    }

    private static boolean isHex(char c) {
        return Character.digit(c, 16) >= 0 && c < 128;
    }

    /** Like C's isspace, but also true for NUL, which ends the line in Redis. */
    private static boolean isBlank(char c) {
        return c == ' ' || (c >= 9 && c <= 13) || c == 0;
    }
}
