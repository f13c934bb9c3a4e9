package kvstore.cli.transfer;

import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import kvstore.cli.terminal.EscapeTable;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.Utf8;
import org.jspecify.annotations.Nullable;

/**
 * The JSON Lines format of an entry: {@code {"key":"user:1","value":"…"}}. Bytes that are not UTF-8 are written in
 * Base64, as {@code key_b64} and {@code value_b64}, so that every entry round-trips exactly. An expiring entry also has
 * {@code expires_at_ms}, its deadline in epoch milliseconds. An import also accepts {@code ttl_ms}, a TTL.
 */
public final class JsonLine {
    private static final String BASE64 = "_b64";
    private static final String TIME_TO_LIVE = "ttl_ms";
    private static final String DEADLINE = "expires_at_ms";

    private static final byte[] KEY = utf8("{\"key\":\"");
    private static final byte[] BINARY_KEY = utf8("{\"key" + BASE64 + "\":\"");
    private static final byte[] VALUE = utf8("\",\"value\":\"");
    private static final byte[] BINARY_VALUE = utf8("\",\"value" + BASE64 + "\":\"");
    private static final byte[] END = utf8("\"}\n");

    /** Gson's escapes. Its writer examines each character, which would take most of an export's time. */
    private static final EscapeTable STRING = new EscapeTable(character -> {
        String quoted = Escaping.json(new JsonPrimitive(character).toString());
        return quoted.substring(1, quoted.length() - 1);
    });

    private JsonLine() {}

    /** Encodes an entry, including the trailing line feed. The line is safe to show on a terminal. */
    public static byte[] encode(byte[] key, byte[] value, Optional<Instant> deadline) {
        byte[] keyText = escaped(key);
        byte[] valueText = escaped(value);
        return join(
                keyText == null ? BINARY_KEY : KEY,
                keyText == null ? Base64.getEncoder().encode(key) : keyText,
                valueText == null ? BINARY_VALUE : VALUE,
                valueText == null ? Base64.getEncoder().encode(value) : valueText,
                deadline.isEmpty()
                        ? END
                        : utf8("\",\"" + DEADLINE + "\":" + deadline.get().toEpochMilli() + "}\n"));
    }

    /** Returns the content of a JSON string, or {@code null} if the bytes are not UTF-8. */
    private static byte @Nullable [] escaped(byte[] bytes) {
        if (Utf8.isAscii(bytes)) {
            return STRING.apply(bytes);
        }
        return Utf8.decode(bytes).isEmpty()
                ? null
                : utf8(Escaping.json(new String(STRING.apply(bytes), StandardCharsets.UTF_8)));
    }

    private static byte[] join(byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        ByteBuffer line = ByteBuffer.allocate(length);
        for (byte[] part : parts) {
            line.put(part);
        }
        return line.array();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Parses a line.
     *
     * @throws IllegalArgumentException if the line is malformed; the message gives the reason
     */
    static ImportEntry decode(byte[] line) {
        ImportEntry plain = decodePlain(line);
        return plain == null ? parse(line) : plain;
    }

    /** Returns the entry of a line as {@link #encode} writes it for text without escapes or a deadline, or else null. */
    private static @Nullable ImportEntry decodePlain(byte[] line) {
        if (!has(line, 0, KEY, KEY.length)) {
            return null;
        }
        int keyEnd = STRING.next(line, KEY.length);
        if (!has(line, keyEnd, VALUE, VALUE.length)) {
            return null;
        }
        int valueStart = keyEnd + VALUE.length;
        int valueEnd = STRING.next(line, valueStart);
        int endBytes = END.length - 1; // the line has no line feed
        if (line.length - valueEnd != endBytes
                || !has(line, valueEnd, END, endBytes)
                || !(Utf8.isAscii(line) || Utf8.decode(line).isPresent())) {
            return null;
        }
        return new ImportEntry(
                Arrays.copyOfRange(line, KEY.length, keyEnd), Arrays.copyOfRange(line, valueStart, valueEnd));
    }

    private static boolean has(byte[] line, int at, byte[] text, int length) {
        return length <= line.length - at && Arrays.equals(line, at, at + length, text, 0, length);
    }

    /** Parses any line, several times slower than {@link #decodePlain}. */
    static ImportEntry parse(byte[] line) {
        String text = Utf8.decode(line).orElseThrow(() -> TextFile.notUtf8("the line"));
        JsonReader reader = new JsonReader(new StringReader(text));
        reader.setStrictness(Strictness.STRICT);
        try {
            return read(reader);
        } catch (MalformedJsonException | EOFException | IllegalStateException e) {
            String advice = text.strip().startsWith("[")
                    ? "a JSON array; put each object on a line of its own: jq -c '.[]' FILE | kv import -"
                    : "expected one JSON object of strings, and then a line feed; 'jq -c . FILE' writes that";
            throw new IllegalArgumentException(advice, e);
        } catch (IOException e) {
            throw new IllegalStateException("a string cannot fail to be read", e);
        }
    }

    private static ImportEntry read(JsonReader reader) throws IOException {
        byte[] key = null;
        byte[] value = null;
        Optional<Duration> timeToLive = Optional.empty();
        Optional<Instant> deadline = Optional.empty();
        reader.beginObject();
        while (reader.hasNext()) {
            String name = reader.nextName();
            switch (name) {
                case "key", "key" + BASE64 -> key = once("key", key, bytes(reader, name));
                case "value", "value" + BASE64 -> value = once("value", value, bytes(reader, name));
                case TIME_TO_LIVE -> timeToLive = Optional.of(Duration.ofMillis(millis(reader, name)));
                case DEADLINE -> deadline = Optional.of(Instant.ofEpochMilli(millis(reader, name)));
                default ->
                    throw new IllegalArgumentException(
                            "unknown member \"" + name + "\"; an entry has key or key_b64, and value or value_b64");
            }
        }
        reader.endObject();
        if (reader.peek() != JsonToken.END_DOCUMENT) {
            throw new IllegalArgumentException("unexpected text after the JSON object");
        }
        if (key == null || value == null) {
            throw new IllegalArgumentException("there is no " + (key == null ? "key" : "value"));
        }
        if (timeToLive.isPresent() && deadline.isPresent()) {
            throw new IllegalArgumentException("the object has both ttl_ms and expires_at_ms; remove one of them");
        }
        return new ImportEntry(key, value, timeToLive, deadline);
    }

    private static long millis(JsonReader reader, String name) throws IOException {
        String text = reader.peek() == JsonToken.NUMBER ? reader.nextString() : "";
        // The longest TTL of a store has 19 digits.
        if (!text.matches("[1-9][0-9]{0,17}|[1-8][0-9]{18}")) {
            throw new IllegalArgumentException(name + " is not a number of milliseconds above 0");
        }
        return Long.parseLong(text);
    }

    private static byte[] once(String what, byte @Nullable [] before, byte[] now) {
        if (before != null) {
            throw new IllegalArgumentException("the object has more than one " + what);
        }
        return now;
    }

    private static byte[] bytes(JsonReader reader, String name) throws IOException {
        if (reader.peek() != JsonToken.STRING) {
            throw new IllegalArgumentException(name + " is not a string");
        }
        String text = reader.nextString();
        if (name.endsWith(BASE64)) {
            try {
                return Base64.getDecoder().decode(text);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(name + " is not Base64", e);
            }
        }
        return Utf8.encode(text)
                .orElseThrow(() ->
                        new IllegalArgumentException(name + " has an unpaired surrogate, which is not valid text"));
    }
}
