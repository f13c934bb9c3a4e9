package kvstore.production.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Optional;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * Adapts {@link HttpClient} to the SDK. The SDK's own {@code url-connection-client} loses an error response that
 * arrives before the upload is complete, such as {@code AccessDenied}, and its timeouts cannot end a stalled TLS upload.
 *
 * @param proxyAuthorization a header value that {@link HttpClient} sends only to the proxy, with {@code CONNECT}
 */
record JdkTransport(HttpClient http, Optional<String> proxyAuthorization) implements SdkHttpClient {
    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                return send(request);
            }

            // On a timeout the SDK also interrupts the calling thread, which closes the connection.
            @Override
            public void abort() {}
        };
    }

    private HttpExecuteResponse send(HttpExecuteRequest request) throws IOException {
        SdkHttpRequest head = request.httpRequest();
        HttpRequest.Builder builder =
                HttpRequest.newBuilder(head.getUri()).method(head.method().name(), body(request));
        head.forEachHeader((name, values) -> {
            if (!name.equalsIgnoreCase("Host") && !name.equalsIgnoreCase("Content-Length")) { // the JDK sets these
                values.forEach(value -> builder.header(name, value));
            }
        });
        proxyAuthorization.ifPresent(value -> builder.header("Proxy-Authorization", value));
        try {
            HttpResponse<byte[]> response = http.send(builder.build(), HttpResponse.BodyHandlers.ofByteArray());
            byte[] body = response.body() == null ? new byte[0] : response.body(); // null if the proxy refused
            return HttpExecuteResponse.builder()
                    .response(SdkHttpResponse.builder()
                            .statusCode(response.statusCode())
                            .headers(response.headers().map())
                            .build())
                    .responseBody(AbortableInputStream.create(new ByteArrayInputStream(body)))
                    .build();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted before the object store answered");
        }
    }

    private static BodyPublisher body(HttpExecuteRequest request) {
        long length = Long.parseLong(
                request.httpRequest().firstMatchingHeader("Content-Length").orElse("0"));
        return request.contentStreamProvider()
                .filter(content -> length > 0)
                .map(content -> BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(content::newStream), length))
                .orElse(BodyPublishers.noBody());
    }

    @Override
    public void close() {}

    /** Omits the proxy's credentials. */
    @Override
    public String toString() {
        return "JdkTransport";
    }
}
