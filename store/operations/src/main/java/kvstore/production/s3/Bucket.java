package kvstore.production.s3;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.io.ReadFile;

/**
 * A client for the objects under one S3 address. Object names are relative to the address's prefix.
 *
 * <p><b>Durability.</b> Writes are atomic, and the object store verifies a checksum of each upload.
 *
 * <p><b>Errors.</b> Failed requests are retried for several seconds, then reported as an {@link IOException} with a
 * suggested action. A missing object is a {@link NoSuchFileException}.
 */
public final class Bucket {
    /**
     * Part size for multipart uploads. A part is held in memory, and a typical table fits in one. The limit of 10,000
     * parts allows files of up to 195 GB.
     */
    static final int PART_BYTES = 20 << 20;

    private final S3Address address;
    private final RetryingSender sender;

    /**
     * An entry of a listing.
     *
     * @param written the modification time, by the object store's clock
     */
    public record Listed(long size, Instant written) {}

    Bucket(S3Address address, Map<String, String> variables, RetryingSender.RetryPolicy policy) {
        this.address = address;
        this.sender = new RetryingSender(new S3Account(variables), address.bucket(), policy);
    }

    /**
     * Returns a client for the address. No request is sent yet.
     *
     * @param variables the environment, which configures the endpoint, credentials, CA bundle and proxy
     * @throws IllegalArgumentException if a variable is missing or malformed, or the CA bundle is unusable
     */
    public static Bucket at(S3Address address, Map<String, String> variables) {
        return new Bucket(address, variables, RetryingSender.RetryPolicy.DEFAULT);
    }

    public S3Address address() {
        return address;
    }

    /**
     * Lists the objects in a directory by their relative names, without recursing.
     *
     * @param directory empty, or a name that ends with a slash
     */
    public NavigableMap<String, Listed> list(String directory) throws IOException {
        String prefix = address.prefix() + directory;
        NavigableMap<String, Listed> objects = new TreeMap<>();
        Request request = new Request("GET", "").parameter("list-type", "2").parameter("delimiter", "/");
        if (!prefix.isEmpty()) {
            request.parameter("prefix", prefix);
        }
        while (true) {
            Xml page =
                    Xml.parse(sender.send(request).body(), "ListBucketResult").orElseThrow(sender::noObjectStore);
            for (Xml object : page.all("Contents")) {
                String key = object.text("Key");
                if (key.startsWith(prefix) && key.length() > prefix.length()) {
                    objects.put(key.substring(prefix.length()), listed(object));
                }
            }
            if (!page.text("IsTruncated").equals("true")) {
                return objects;
            }
            String next = page.text("NextContinuationToken");
            if (next.isEmpty()) {
                throw sender.noObjectStore(); // with a partial listing, files in use could be pruned
            }
            request.parameter("continuation-token", next);
        }
    }

    private Listed listed(Xml object) throws IOException {
        try {
            return new Listed(
                    Long.parseLong(object.text("Size")),
                    OffsetDateTime.parse(object.text("LastModified")).toInstant());
        } catch (NumberFormatException | DateTimeParseException e) {
            throw new IOException(sender.noObjectStore().getMessage(), e);
        }
    }

    /** Reads a non-empty byte range of an object. */
    public byte[] read(String name, long position, int length) throws IOException {
        byte[] part = sender.send(new Request("GET", address.prefix() + name).range(position, length))
                .body();
        if (part.length != length) {
            throw new IOException(
                    "the object store has sent " + part.length + " bytes of " + address.of(name) + ", not " + length);
        }
        return part;
    }

    /** Creates or replaces an object. */
    public void put(String name, byte[] content) throws IOException {
        sender.send(new Request("PUT", address.prefix() + name).body(content));
    }

    /** Creates or replaces an object with a file's content, using a multipart upload for a large file. */
    public void put(String name, ReadFile file) throws IOException {
        if (file.size() > PART_BYTES) {
            new Upload(sender, address.prefix() + name, PART_BYTES).send(file);
        } else {
            byte[] content = new byte[(int) file.size()];
            file.read(0, content, 0, content.length);
            put(name, content);
        }
    }

    /** Deletes an object. A missing object is not an error. */
    public void delete(String name) throws IOException {
        try {
            sender.send(new Request("DELETE", address.prefix() + name));
        } catch (NoSuchFileException gone) {
            // Most object stores report success in this case too.
        }
    }
}
