package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * All versions of the given files that a working copy has received. No version is ever replaced, so a file that Git or
 * an editor reverts still finds its base.
 *
 * <p>The first versions are in the copy's {@link Baseline}. Each later one is a line of {@link #FILE}: the {@link
 * BaseStamp#idOf identifier}, the compressed text in Base64, and the file name. Git merges two clones by keeping the
 * lines of both, and {@code git commit -a} includes new versions, which it would not if each were a file.
 */
final class MergeBases {
    static final String FILE = ".base-updates";
    private static final Pattern LINE = Pattern.compile("(?md)^([0-9a-f]{12}) (\\S+) ([^\r\n]+)");

    private final WorkingCopy copy;
    private final Baseline first;

    /** The encoded texts by file name and identifier, oldest first. */
    private final Map<String, Map<String, String>> later = new HashMap<>();

    MergeBases(WorkingCopy copy, Baseline first) throws IOException {
        this.copy = copy;
        this.first = first;
        LINE.matcher(Baseline.decode(copy.files().read(FILE)))
                .results()
                .forEach(line -> versionsOf(line.group(3)).put(line.group(1), line.group(2)));
    }

    /** Stores those of the given files that are new versions. Must precede the stamps that name them. */
    void add(Map<String, String> given) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (Map.Entry<String, String> file : given.entrySet()) {
            String name = file.getKey();
            String id = BaseStamp.idOf(file.getValue());
            if (!isFirst(name, file.getValue()) && !versionsOf(name).containsKey(id)) {
                String encoded = encode(file.getValue());
                versionsOf(name).put(id, encoded);
                lines.append(String.join(" ", id, encoded, Baseline.encode(name)))
                        .append('\n');
            }
        }
        copy.files().append(FILE, lines.toString());
    }

    /** Returns a file's text with the stamp, if any, by which {@link #of} finds {@code base}. */
    String stamped(String name, String text, String base) {
        return BaseStamp.fits(name) && !isFirst(name, base) ? BaseStamp.append(name, text, base) : text;
    }

    /**
     * Returns the base of a file in the copy; the empty text for a file of the student's own. If the stamp or its
     * version is lost, this is the oldest version. That can cause needless conflicts, whereas a base that is too new
     * would silently skip an update.
     */
    String of(String name) throws IOException {
        String text = copy.files().read(name);
        Optional<String> stamp = BaseStamp.in(text);
        String id = stamp.orElseGet(() -> BaseStamp.idOf(text));
        if (stamp.isPresent() && id.equals(BaseStamp.idOf(""))) {
            return "";
        }
        String encoded = versionsOf(name).get(id);
        if (encoded != null) {
            return decode(encoded);
        }
        String original = first.files().get(name);
        if (original != null) {
            return original;
        }
        boolean isFromUs = stamp.isPresent() || !BaseStamp.fits(name) || text.contains("// exercise week");
        Optional<String> oldest = versionsOf(name).values().stream().findFirst();
        return isFromUs && oldest.isPresent() ? decode(oldest.get()) : "";
    }

    /** Returns the version of a file that was stored last. */
    Optional<String> latest(String name) throws IOException {
        Optional<String> encoded = versionsOf(name).values().stream().reduce((older, newer) -> newer);
        return encoded.isPresent()
                ? Optional.of(decode(encoded.get()))
                : Optional.ofNullable(first.files().get(name));
    }

    /** Returns those of the given files that the copy did not have at first. */
    Map<String, String> addedLater(Map<String, String> given) {
        Map<String, String> added = new TreeMap<>(given);
        added.keySet().removeAll(first.files().keySet());
        return added;
    }

    /** Compares two versions, apart from their line separators. */
    static boolean isSame(String base, String other) {
        return base.replace("\r\n", "\n").equals(other.replace("\r\n", "\n"));
    }

    private boolean isFirst(String name, String text) {
        String original = first.files().get(name);
        return original != null && isSame(original, text);
    }

    private Map<String, String> versionsOf(String name) {
        return later.computeIfAbsent(name, _ -> new LinkedHashMap<>());
    }

    private static String encode(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(text.getBytes(ISO_8859_1));
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private String decode(String encoded) throws IOException {
        try (InputStream in = new InflaterInputStream(
                new ByteArrayInputStream(Base64.getDecoder().decode(encoded)))) {
            return new String(in.readAllBytes(), ISO_8859_1);
        } catch (IOException | IllegalArgumentException e) {
            throw Baseline.corrupt(copy.shown(FILE), e);
        }
    }
}
