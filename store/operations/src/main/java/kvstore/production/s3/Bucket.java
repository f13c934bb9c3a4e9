package kvstore.production.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kvstore.io.ReadFile;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.LifecycleRuleAndOperator;
import software.amazon.awssdk.services.s3.model.LifecycleRuleFilter;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoncurrentVersionExpiration;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;
import software.amazon.awssdk.utils.Md5Utils;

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

    private static final int MAX_PARTS = 10_000;

    /** A connection that is slower than this counts as broken. */
    private static final long MIN_BYTES_PER_MILLI = 100;

    /** Completing an upload may take this many times the timeout, or 15 minutes. Not all stores send keep-alive bytes. */
    private static final int COMPLETION_FACTOR = 30;

    private final S3Address address;
    private final Duration timeout;
    private final S3Client s3;
    private final Failures failures;
    private volatile boolean isVersioned;

    /**
     * An entry of a listing.
     *
     * @param written the modification time, by the object store's clock
     */
    public record Listed(long size, Instant written) {}

    /** @param timeout the limit for one attempt at a small request, including the whole response */
    Bucket(S3Address address, Map<String, String> variables, Duration timeout, Duration firstPause) {
        S3Account account = new S3Account(variables);
        this.address = address;
        this.timeout = timeout;
        this.s3 = S3Clients.open(account, address.bucket(), firstPause);
        this.failures = new Failures(account, address.bucket());
    }

    /**
     * Returns a client for the address. No request is sent yet.
     *
     * @param variables the environment, which configures the endpoint, credentials, CA bundle and proxy
     * @throws IllegalArgumentException if a variable is missing or malformed, or the CA bundle is unusable
     */
    public static Bucket at(S3Address address, Map<String, String> variables) {
        return new Bucket(address, variables, Duration.ofSeconds(30), Duration.ofMillis(250));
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
        String prefix = key(directory);
        NavigableMap<String, Listed> objects = new TreeMap<>();
        ListObjectsV2Request.Builder request = ListObjectsV2Request.builder()
                .bucket(address.bucket())
                .prefix(prefix.isEmpty() ? null : prefix)
                .delimiter("/")
                .encodingType(EncodingType.URL) // XML cannot represent every key
                .overrideConfiguration(timeoutFor(0));
        while (true) {
            ListObjectsV2Response page = call("GET", directory, () -> s3.listObjectsV2(request.build()));
            for (S3Object object : page.contents()) {
                String key = required(object.key());
                if (key.startsWith(prefix) && key.length() > prefix.length()) {
                    objects.put(
                            key.substring(prefix.length()),
                            new Listed(required(object.size()), required(object.lastModified())));
                }
            }
            if (!Objects.requireNonNullElse(page.isTruncated(), false)) {
                return objects;
            }
            // The SDK's paginator would stop without a token. With a partial listing, files in use could be pruned.
            request.continuationToken(required(page.nextContinuationToken()));
        }
    }

    /** Reads a non-empty byte range of an object. */
    public byte[] read(String name, long position, int length) throws IOException {
        GetObjectRequest request = GetObjectRequest.builder()
                .bucket(address.bucket())
                .key(key(name))
                .range("bytes=" + position + "-" + (position + length - 1))
                .overrideConfiguration(timeoutFor(length))
                .build();
        byte[] part = call("GET", name, () -> s3.getObjectAsBytes(request)).asByteArrayUnsafe();
        if (part.length != length) {
            throw new IOException(
                    "the object store has sent " + part.length + " bytes of " + address.of(name) + ", not " + length);
        }
        return part;
    }

    /** Creates or replaces an object. */
    public void put(String name, byte[] content) throws IOException {
        PutObjectRequest request = PutObjectRequest.builder()
                .bucket(address.bucket())
                .key(key(name))
                .contentMD5(Md5Utils.md5AsBase64(content))
                .overrideConfiguration(timeoutFor(content.length))
                .build();
        call("PUT", name, () -> s3.putObject(request, body(content)));
    }

    /** Creates or replaces an object with a file's content, using a multipart upload for a large file. */
    public void put(String name, ReadFile file) throws IOException {
        if (file.size() > PART_BYTES) {
            putInParts(name, file, PART_BYTES);
        } else {
            put(name, part(file, 0, PART_BYTES));
        }
    }

    /** The object appears only when all parts are uploaded. Failed parts are retried individually. */
    void putInParts(String name, ReadFile file, int partBytes) throws IOException {
        if (file.size() > (long) MAX_PARTS * partBytes) {
            throw new IOException("a file of " + file.size()
                    + " bytes is too large for an object store; back up to a directory instead");
        }
        String id = required(call(
                        "POST",
                        name,
                        () -> s3.createMultipartUpload(request ->
                                request.bucket(address.bucket()).key(key(name)).overrideConfiguration(timeoutFor(0))))
                .uploadId());
        try {
            List<CompletedPart> parts = new ArrayList<>();
            for (long at = 0; at < file.size(); at += partBytes) {
                parts.add(putPart(name, id, parts.size() + 1, part(file, at, partBytes)));
            }
            complete(name, id, parts, file.size());
        } catch (IOException | RuntimeException e) {
            try { // orphaned parts are billed
                s3.abortMultipartUpload(request -> request.bucket(address.bucket())
                        .key(key(name))
                        .uploadId(id)
                        .overrideConfiguration(timeoutFor(0)));
            } catch (SdkException notAborted) {
                e.addSuppressed(notAborted);
            }
            throw e;
        }
    }

    private CompletedPart putPart(String name, String id, int number, byte[] content) throws IOException {
        UploadPartRequest request = UploadPartRequest.builder()
                .bucket(address.bucket())
                .key(key(name))
                .uploadId(id)
                .partNumber(number)
                .contentMD5(Md5Utils.md5AsBase64(content))
                .overrideConfiguration(timeoutFor(content.length))
                .build();
        String tag = required(
                call("PUT", name, () -> s3.uploadPart(request, body(content))).eTag());
        return CompletedPart.builder().partNumber(number).eTag(tag).build();
    }

    private void complete(String name, String id, List<CompletedPart> parts, long size) throws IOException {
        CompleteMultipartUploadRequest request = CompleteMultipartUploadRequest.builder()
                .bucket(address.bucket())
                .key(key(name))
                .uploadId(id)
                .multipartUpload(upload -> upload.parts(parts))
                .overrideConfiguration(limits -> limits.apiCallAttemptTimeout(timeout.multipliedBy(COMPLETION_FACTOR)))
                .build();
        try {
            call("POST", name, () -> s3.completeMultipartUpload(request));
        } catch (NoSuchFileException e) {
            // If an earlier attempt succeeded and its response was lost, the object exists. Otherwise this fails too.
            read(name, size - 1, 1);
        }
    }

    /** Deletes an object. A missing object is not an error. A versioned bucket keeps the object as an old version. */
    public void delete(String name) throws IOException {
        try {
            DeleteObjectResponse response = call(
                    "DELETE",
                    name,
                    () -> s3.deleteObject(request ->
                            request.bucket(address.bucket()).key(key(name)).overrideConfiguration(timeoutFor(0))));
            if (Objects.requireNonNullElse(response.deleteMarker(), false)) {
                isVersioned = true;
            }
        } catch (NoSuchFileException gone) {
            // Most object stores report success in this case too.
        }
    }

    /**
     * Returns whether the objects that this client deleted may stay as old versions forever, because the bucket is
     * versioned and no readable lifecycle rule expires them.
     */
    public boolean mayKeepDeletedObjects() {
        try {
            return isVersioned
                    && s3
                            .getBucketLifecycleConfiguration(
                                    request -> request.bucket(address.bucket()).overrideConfiguration(timeoutFor(0)))
                            .rules()
                            .stream()
                            .noneMatch(this::expiresOldVersions);
        } catch (SdkException noReadableRule) {
            return true;
        }
    }

    /** A deleted object has one version, which a rule that keeps the newest noncurrent versions never expires. */
    private boolean expiresOldVersions(LifecycleRule rule) {
        NoncurrentVersionExpiration expiration = rule.noncurrentVersionExpiration();
        return rule.status() == ExpirationStatus.ENABLED
                && expiration != null
                && expiration.noncurrentDays() != null
                && isUnset(expiration.newerNoncurrentVersions())
                && coversAllObjects(rule);
    }

    @SuppressWarnings("deprecation") // buckets still have rules with a prefix outside a filter
    private boolean coversAllObjects(LifecycleRule rule) {
        LifecycleRuleFilter filter = Objects.requireNonNullElseGet(
                rule.filter(), () -> LifecycleRuleFilter.builder().build());
        LifecycleRuleAndOperator and = Objects.requireNonNullElseGet(
                filter.and(), () -> LifecycleRuleAndOperator.builder().build());
        return filter.tag() == null
                && and.tags().isEmpty()
                && Stream.of(
                                filter.objectSizeGreaterThan(),
                                filter.objectSizeLessThan(),
                                and.objectSizeGreaterThan(),
                                and.objectSizeLessThan())
                        .allMatch(Bucket::isUnset)
                && Stream.of(rule.prefix(), filter.prefix(), and.prefix())
                        .filter(Objects::nonNull)
                        .allMatch(address.prefix()::startsWith);
    }

    private static boolean isUnset(@Nullable Number limit) {
        return limit == null || limit.longValue() == 0;
    }

    private String key(String name) {
        return address.prefix() + name;
    }

    private AwsRequestOverrideConfiguration timeoutFor(long bytes) {
        return AwsRequestOverrideConfiguration.builder()
                .apiCallAttemptTimeout(timeout.plusMillis(bytes / MIN_BYTES_PER_MILLI))
                .build();
    }

    private <T> T call(String method, String name, Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (SdkException e) {
            throw failures.explained(e, method, address.of(name));
        }
    }

    private <T> T required(@Nullable T field) throws IOException {
        if (field == null || field.equals("")) {
            throw new IOException(failures.notS3());
        }
        return field;
    }

    private static byte[] part(ReadFile file, long position, int maxBytes) throws IOException {
        byte[] part = new byte[(int) Math.min(maxBytes, file.size() - position)];
        file.read(position, part, 0, part.length);
        return part;
    }

    /** Unlike {@link RequestBody#fromBytes}, does not copy the content. */
    private static RequestBody body(byte[] content) {
        return RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(content), content.length, "application/octet-stream");
    }
}
