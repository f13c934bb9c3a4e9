package kvstore.production.s3;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.Set;

/** An error response: decides whether to retry, and explains the error to the user. */
final class ErrorResponse {
    private static final Set<Integer> RETRYABLE_STATUSES = Set.of(408, 429, 500, 502, 503, 504);

    /** Error codes for requests that were too slow or were corrupted in transit. */
    private static final Set<String> RETRYABLE_CODES = Set.of(
            "RequestTimeout",
            "BadDigest",
            "XAmzContentSHA256Mismatch",
            "IncompleteBody",
            "InternalError",
            "OperationAborted",
            "SlowDown");

    /** An error in a response with status 200 is retried unless it has one of these codes. */
    private static final Set<String> PERMANENT_CODES = Set.of(
            "AccessDenied",
            "EntityTooSmall",
            "InvalidPart",
            "InvalidPartOrder",
            "NoSuchBucket",
            "NoSuchKey",
            "NoSuchUpload");

    private static final int MAX_DESCRIPTION_LENGTH = 300;

    private final HttpResponse<byte[]> answer;
    private final String code;
    private final String message;

    private ErrorResponse(HttpResponse<byte[]> answer, Optional<Xml> error) {
        this.answer = answer;
        this.code = error.map(xml -> xml.text("Code")).orElse("");
        this.message = error.map(xml -> xml.text("Message")).orElse("");
    }

    /**
     * Returns empty if the request succeeded. A store may send status 200 before it knows the outcome, so the body is
     * checked too.
     */
    static Optional<ErrorResponse> in(Request request, HttpResponse<byte[]> answer) {
        if (hasSuccessStatus(answer) && request.readsContent()) {
            return Optional.empty();
        }
        Optional<Xml> error = Xml.parse(answer.body(), "Error");
        boolean lacksResult = request.deferredResult()
                .filter(root -> Xml.parse(answer.body(), root).isEmpty())
                .isPresent();
        return hasSuccessStatus(answer) && error.isEmpty() && !lacksResult
                ? Optional.empty()
                : Optional.of(new ErrorResponse(answer, error));
    }

    private static boolean hasSuccessStatus(HttpResponse<byte[]> answer) {
        return answer.statusCode() / 100 == 2;
    }

    boolean isRetryable() {
        if (hasSuccessStatus(answer)) {
            return !PERMANENT_CODES.contains(code);
        }
        return RETRYABLE_STATUSES.contains(answer.statusCode()) || RETRYABLE_CODES.contains(code);
    }

    /** Returns the exception to report: a {@link NoSuchFileException} if the object or upload does not exist. */
    IOException explained(Request request, String bucket, S3Account account) {
        String object = "s3://" + bucket + "/" + request.key();
        Optional<String> region =
                answer.headers().firstValue("x-amz-bucket-region").filter(name -> !name.equals(account.region()));
        if (region.isPresent()) {
            return new IOException("the bucket " + bucket + " is in another region; set AWS_REGION=" + region.get());
        }
        return switch (code) {
            case "NoSuchKey", "NoSuchUpload" -> new NoSuchFileException(object);
            case "NoSuchBucket" ->
                new IOException("the object store has no bucket " + bucket + "; create it, or check "
                        + account.endpointVariable());
            case "InvalidAccessKeyId" ->
                new IOException("the object store does not know this key; check AWS_ACCESS_KEY_ID and "
                        + account.endpointVariable());
            case "SignatureDoesNotMatch" ->
                new IOException("the object store refuses the signature; check AWS_SECRET_ACCESS_KEY");
            case "ExpiredToken", "InvalidToken" ->
                new IOException("the object store refuses AWS_SESSION_TOKEN; get a new one, or unset it");
            case "RequestTimeTooSkewed" ->
                new IOException("this machine's clock differs too much from that of the object store"
                        + answer.headers()
                                .firstValue("Date")
                                .map(date -> ", which has " + date)
                                .orElse("")
                        + "; set the clock");
            case "AuthorizationHeaderMalformed", "PermanentRedirect" ->
                new IOException("the object store expects another region (" + this + "); check AWS_REGION");
            case "SecondLevelDomainForbidden", "PathStyleDomainForbidden" ->
                new IOException("the object store rejects path-style requests; set KV_S3_ADDRESSING_STYLE=virtual");
            case "AccessDenied" ->
                new IOException("the object store denies " + request.method() + " of " + object
                        + "; the key needs the rights to list, get, put and delete there");
            default ->
                new IOException("the object store answers " + request.method() + " of " + object + " with " + this
                        + (code.isEmpty() ? "; check " + account.endpointVariable() : ""));
        };
    }

    /** Returns the status, code and message that the object store sent. */
    @Override
    public String toString() {
        String error = code.isEmpty() && hasSuccessStatus(answer) ? "without a result" : code;
        String words = ("status " + answer.statusCode() + " " + error + (message.isEmpty() ? "" : ": " + message))
                .replaceAll("\\p{Cntrl}", " ")
                .strip();
        return words.substring(0, Math.min(words.length(), MAX_DESCRIPTION_LENGTH));
    }
}
