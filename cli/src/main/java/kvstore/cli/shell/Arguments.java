package kvstore.cli.shell;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.HomePath;

/**
 * The arguments after the verb on a line: {@code KEY}, or {@code KEY VALUE}, where the value is the rest of the line
 * after exactly one space. See {@link KeySyntax} for the syntax of keys.
 */
final class Arguments {
    private final byte[] rest;
    private final boolean hex;

    /**
     * @param rest the line after the verb and its trailing whitespace
     * @param hex whether a key or value may be written in hexadecimal
     */
    Arguments(byte[] rest, boolean hex) {
        this.rest = rest;
        this.hex = hex;
    }

    /** The first word. It ends at a blank outside of quotes. */
    @SuppressWarnings("ReferenceEquality") // a word that needs no decoding is returned itself
    byte[] key() {
        byte[] word = Arrays.copyOf(rest, KeySyntax.end(rest, 0));
        if (KeySyntax.looksLikeOption(word)) {
            throw new IllegalArgumentException("'" + Escaping.visible(word) + "' is not an option here, so nothing was"
                    + " done; HELP shows the syntax, and a key that looks like an option needs quotes");
        }
        byte[] key = KeySyntax.read(word);
        return key == word ? typed(word) : key;
    }

    /** Returns whether a value follows the key. A line that ends with one space after the key has an empty value. */
    boolean hasValue() {
        var _ = key(); // reports a missing closing quote first
        return KeySyntax.end(rest, 0) < rest.length;
    }

    /** Returns the rest of the line after the key and one space, verbatim. */
    byte[] value() {
        return typed(Arrays.copyOfRange(rest, KeySyntax.end(rest, 0) + 1, rest.length));
    }

    /** Returns the arguments after the first word. */
    Arguments afterFirstWord() {
        int start = Whitespace.skip(rest, KeySyntax.end(rest, 0));
        return new Arguments(Arrays.copyOfRange(rest, start, rest.length), hex);
    }

    /** Splits the arguments at whitespace. */
    List<String> words() {
        String text = text();
        return text.isEmpty() ? List.of() : List.of(text.split("[ \t\r]+"));
    }

    /** Splits the arguments into one instance per word, respecting quotes. */
    List<Arguments> each() {
        List<Arguments> words = new ArrayList<>();
        for (int at = Whitespace.skip(rest, 0); at < rest.length; at = Whitespace.skip(rest, at)) {
            int end = KeySyntax.end(rest, at);
            words.add(new Arguments(Arrays.copyOfRange(rest, at, end), hex));
            at = end;
        }
        return words;
    }

    private byte[] typed(byte[] bytes) {
        return hex ? HexSyntax.read(bytes) : bytes;
    }

    /** Returns all arguments as text, without trailing whitespace. */
    String text() {
        return new String(rest, 0, Whitespace.endWithoutBlanks(rest), StandardCharsets.UTF_8);
    }

    /** Returns all arguments as the path of a file. */
    Path path() {
        return Path.of(HomePath.expand(text()));
    }

    /** Returns the key; throws unless it is the only argument. */
    byte[] onlyKey(Verb verb) {
        int end = Whitespace.endWithoutBlanks(rest);
        if (end == 0) {
            throw new IllegalArgumentException(verb.name() + " needs a key: " + verb.usage());
        }
        if (KeySyntax.end(rest, 0) < end) {
            throw new IllegalArgumentException(
                    verb.name() + " takes one key; put a key with spaces in quotes: " + verb.name() + " \"my key\"");
        }
        return key();
    }

    /** Throws if there are any arguments. */
    void none(Verb verb) {
        if (Whitespace.endWithoutBlanks(rest) > 0) {
            throw new IllegalArgumentException(verb.name() + " takes no arguments: " + verb.usage());
        }
    }
}
