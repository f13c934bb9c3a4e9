package kvstore.production.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import kvstore.io.ReadFile;

/** A multipart upload. The object appears only when all parts are uploaded; failed parts are retried individually. */
final class Upload {
    private static final int MAX_PARTS = 10_000;

    private final RetryingSender sender;
    private final String key;
    private final int partBytes;

    Upload(RetryingSender sender, String key, int partBytes) {
        this.sender = sender;
        this.key = key;
        this.partBytes = partBytes;
    }

    void send(ReadFile file) throws IOException {
        if (file.size() > (long) MAX_PARTS * partBytes) {
            throw new IOException("a file of " + file.size()
                    + " bytes is too large for an object store; back up to a directory instead");
        }
        byte[] begun =
                sender.send(new Request("POST", key).parameter("uploads", "")).body();
        String id = Xml.parse(begun, "InitiateMultipartUpload(Result)?") // the root element varies by provider
                .orElseThrow(sender::noObjectStore)
                .text("UploadId");
        try {
            complete(id, sendParts(id, file), file.size());
        } catch (IOException | RuntimeException e) {
            try {
                sender.send(new Request("DELETE", key).parameter("uploadId", id)); // orphaned parts are billed
            } catch (IOException notAborted) {
                e.addSuppressed(notAborted);
            }
            throw e;
        }
    }

    /** Uploads the parts and returns the XML body of the completion request. */
    private String sendParts(String id, ReadFile file) throws IOException {
        StringBuilder parts = new StringBuilder("<CompleteMultipartUpload>");
        long size = file.size();
        int number = 1;
        for (long at = 0; at < size; at += partBytes) {
            byte[] part = new byte[(int) Math.min(partBytes, size - at)];
            file.read(at, part, 0, part.length);
            String tag = sender.send(new Request("PUT", key)
                            .parameter("partNumber", Integer.toString(number))
                            .parameter("uploadId", id)
                            .body(part))
                    .headers()
                    .firstValue("ETag")
                    .orElseThrow(sender::noObjectStore);
            parts.append("<Part><PartNumber>" + number + "</PartNumber><ETag>" + Xml.escaped(tag) + "</ETag></Part>");
            number++;
        }
        return parts.append("</CompleteMultipartUpload>").toString();
    }

    private void complete(String id, String parts, long size) throws IOException {
        try {
            sender.send(new Request("POST", key)
                    .parameter("uploadId", id)
                    .body(parts.getBytes(UTF_8))
                    .deferredResult("CompleteMultipartUploadResult"));
        } catch (NoSuchFileException e) {
            // If an earlier attempt succeeded and its response was lost, the object exists. Otherwise this fails too.
            sender.send(new Request("GET", key).range(size - 1, 1));
        }
    }
}
