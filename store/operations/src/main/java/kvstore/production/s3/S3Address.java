package kvstore.production.s3;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A location in an object store: {@code s3://bucket/prefix}.
 *
 * @param prefix the common prefix of the object keys; empty, or ending with a slash
 */
public record S3Address(String bucket, String prefix) {
    private static final String SCHEME = "s3://";
    private static final Pattern FORM = Pattern.compile("s3://([A-Za-z0-9][A-Za-z0-9._-]*)(?:/(\\P{Cntrl}+?))?/?");

    /** Returns whether the text has the S3 scheme, as opposed to being a directory name. */
    public static boolean isMeant(String text) {
        return text.startsWith(SCHEME);
    }

    /**
     * Parses user input.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static S3Address parse(String text) {
        Matcher parts = FORM.matcher(text);
        // Object stores and proxies interpret empty, "." and ".." segments inconsistently.
        if (!parts.matches()
                || (parts.group(2) != null
                        && Stream.of(parts.group(2).split("/", -1)).anyMatch(part -> part.matches("\\.{0,2}")))) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid object store location; write it as s3://bucket/prefix");
        }
        return new S3Address(parts.group(1), parts.group(2) == null ? "" : parts.group(2) + "/");
    }

    /** Returns the URL of an object at this location, for messages. */
    public String of(String name) {
        return SCHEME + bucket + "/" + prefix + name;
    }

    @Override
    public String toString() {
        String withSlash = of("");
        return withSlash.substring(0, withSlash.length() - 1);
    }
}
