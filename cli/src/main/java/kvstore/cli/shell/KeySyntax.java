package kvstore.cli.shell;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.OptionWord;

/**
 * The shell's syntax for keys. A plain word is taken literally. Any other key is written in double quotes, with the
 * escapes of {@link Escaping#field} and {@code \"} for a quote.
 */
final class KeySyntax {
    private static final char QUOTE = '"';
    private static final String REPLACEMENT = "\uFFFD";

    private KeySyntax() {}

    /** The end of the key that begins at {@code from}. Without a closing quote it is the end of the line. */
    static int end(byte[] line, int from) {
        return isQuoted(line, from)
                ? Whitespace.endOfWord(line, closingQuote(line, from))
                : Whitespace.endOfWord(line, from);
    }

    /** Decodes a typed key, removing quotes and escapes. */
    static byte[] read(byte[] typed) {
        if (!isQuoted(typed, 0)) {
            return typed;
        }
        if (closingQuote(typed, 0) != typed.length - 1) {
            throw new IllegalArgumentException("the key " + Escaping.visible(typed)
                    + " has no closing quote at its end; HELP PUT explains quotes inside a key");
        }
        return Escaping.unfield(field(typed, 1, typed.length - 1));
    }

    /** Decodes a possibly incomplete key, for completion. */
    static String begun(String typed) {
        if (typed.isEmpty() || typed.charAt(0) != QUOTE) {
            return typed;
        }
        byte[] bytes = typed.getBytes(StandardCharsets.UTF_8);
        try {
            byte[] key = Escaping.unfield(field(bytes, 1, closingQuote(bytes, 0)));
            return new String(key, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return typed.substring(1); // an escape is not complete yet
        }
    }

    /** Formats a key in the input syntax, with quotes only if they are needed. */
    static String shown(byte[] key) {
        String text = Escaping.visible(key);
        boolean isWord = Arrays.equals(text.getBytes(StandardCharsets.UTF_8), key)
                && !text.isEmpty()
                && text.charAt(0) != QUOTE
                && !looksLikeOption(key)
                && !text.contains(REPLACEMENT)
                && text.chars().noneMatch(Character::isWhitespace);
        return isWord ? text : quoted(key);
    }

    /** Returns whether a word is a key only in quotes, because it may be a mistyped option. */
    static boolean looksLikeOption(byte[] word) {
        return word.length > 0 && word[0] == '-' && OptionWord.is(new String(word, StandardCharsets.UTF_8));
    }

    static String quoted(byte[] key) {
        String field = new String(Escaping.field(key, true), StandardCharsets.UTF_8);
        return QUOTE + field.replace("\"", "\\\"").replace(REPLACEMENT, "\\xEF\\xBF\\xBD") + QUOTE;
    }

    private static boolean isQuoted(byte[] line, int from) {
        return from < line.length && line[from] == QUOTE;
    }

    /** The index of the closing quote, or the end of the line if there is none. */
    private static int closingQuote(byte[] line, int opening) {
        int at = opening + 1;
        while (at < line.length && line[at] != QUOTE) {
            at += line[at] == '\\' ? 2 : 1;
        }
        return Math.min(at, line.length);
    }

    /** The text between the quotes, with {@code \\"} replaced by a quote. */
    private static byte[] field(byte[] typed, int from, int to) {
        ByteArrayOutputStream field = new ByteArrayOutputStream(to - from);
        int at = from;
        while (at < to) {
            boolean escapes = typed[at] == '\\' && at + 1 < to;
            if (escapes && typed[at + 1] == QUOTE) {
                at++;
            } else if (escapes) {
                field.write(typed[at++]); // an escaped character cannot start another escape
            }
            field.write(typed[at++]);
        }
        return field.toByteArray();
    }
}
