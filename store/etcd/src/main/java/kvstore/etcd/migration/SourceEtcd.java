package kvstore.etcd.migration;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kvstore.base.Reasons;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.v3.AuthGrpc;
import kvstore.etcd.v3.AuthenticateRequest;
import kvstore.etcd.v3.Event;
import kvstore.etcd.v3.KVGrpc;
import kvstore.etcd.v3.KeyValue;
import kvstore.etcd.v3.LeaseGrpc;
import kvstore.etcd.v3.LeaseLeasesRequest;
import kvstore.etcd.v3.LeaseStatus;
import kvstore.etcd.v3.LeaseTimeToLiveRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.etcd.v3.WatchCreateRequest;
import kvstore.etcd.v3.WatchGrpc;
import kvstore.etcd.v3.WatchRequest;
import kvstore.etcd.v3.WatchResponse;
import kvstore.io.Disk;
import kvstore.net.Address;
import kvstore.net.link.Channels;
import kvstore.net.link.Pem;

/** A blocking, read-only client of the etcd that is imported. */
public final class SourceEtcd implements Closeable {
    /** Few enough that the first page fits into a message even if all values have the maximum size. */
    private static final int FIRST_PAGE_KEYS = 32;

    private static final int MAX_PAGE_KEYS = 10_000;
    private static final int PAGE_BYTES = 4 << 20;
    private static final int TIMEOUT_SECONDS = 120;

    private final String name;
    private final ManagedChannel channel;
    private Channel authorized;
    private Optional<AuthenticateRequest> login = Optional.empty();

    /**
     * How to connect, as in etcdctl's options.
     *
     * @param endpoint such as {@code http://10.0.0.1:2379}
     * @param user {@code name:password}
     */
    public record Options(
            String endpoint,
            Optional<Path> caCertificate,
            Optional<Path> certificate,
            Optional<Path> key,
            Optional<String> user) {
        /** Returns the options for an etcd without TLS and users. */
        public static Options of(String endpoint) {
            return new Options(endpoint, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        }
    }

    /** Receives consecutive pages. */
    @FunctionalInterface
    interface Pages {
        void accept(List<KeyValue> page) throws IOException;
    }

    SourceEtcd(String name, ManagedChannel channel) {
        this.name = name;
        this.channel = channel;
        this.authorized = channel;
    }

    /** Connects, and authenticates if the options have a user. */
    public static SourceEtcd connect(Options options, Disk disk) throws IOException {
        String endpoint = options.endpoint;
        boolean usesTls =
                endpoint.startsWith("https://") || options.caCertificate.isPresent() || options.certificate.isPresent();
        Address address = Address.parse(endpoint.replaceFirst("^https?://", "").replaceFirst("/$", ""));
        SourceEtcd source = new SourceEtcd(
                endpoint,
                Channels.toOtherProduct(address, usesTls ? tls(options, disk) : InsecureChannelCredentials.create()));
        try {
            if (options.user.isPresent()) {
                source.authenticate(options.user.get());
            }
            return source;
        } catch (IOException | RuntimeException e) {
            source.close();
            throw e;
        }
    }

    /** Converts the key to PKCS #8, because gRPC does not read the older encodings that kubeadm and cfssl write. */
    private static ChannelCredentials tls(Options options, Disk disk) throws IOException {
        if (options.certificate.isPresent() != options.key.isPresent()) {
            throw new IllegalArgumentException("a client certificate needs both --cert and --key");
        }
        TlsChannelCredentials.Builder tls = TlsChannelCredentials.newBuilder();
        if (options.caCertificate.isPresent()) {
            String authorities = Pem.read(options.caCertificate.get(), disk);
            var _ = Pem.certificates(authorities, options.caCertificate.get()); // names the file if it is invalid
            tls.trustManager(stream(authorities));
        }
        if (options.certificate.isPresent()) {
            String chain = Pem.read(options.certificate.get(), disk);
            X509Certificate own =
                    Pem.certificates(chain, options.certificate.get()).get(0);
            Path keyFile = options.key.orElseThrow();
            byte[] key = Pem.key(Pem.read(keyFile, disk), own, keyFile).getEncoded();
            tls.keyManager(stream(chain), stream(Pem.text("PRIVATE KEY", key)));
        }
        return tls.build();
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    private void authenticate(String user) throws IOException {
        String[] parts = user.split(":", 2);
        if (parts.length != 2) {
            throw new IllegalArgumentException("the etcd user must be written as name:password");
        }
        login = Optional.of(AuthenticateRequest.newBuilder()
                .setName(parts[0])
                .setPassword(parts[1])
                .build());
        renewToken();
    }

    private void renewToken() throws IOException {
        Metadata headers = new Metadata();
        headers.put(
                Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
                callOnce(channel, AuthGrpc.getAuthenticateMethod(), login.orElseThrow())
                        .getToken());
        authorized = ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Authenticates again if the token has expired, which it may during a long import. */
    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) throws IOException {
        try {
            return callOnce(authorized, method, request);
        } catch (IOException e) {
            if (login.isEmpty() || Status.fromThrowable(e).getCode() != Status.Code.UNAUTHENTICATED) {
                throw e;
            }
            renewToken();
            return callOnce(authorized, method, request);
        }
    }

    private <Q, R> R callOnce(Channel through, MethodDescriptor<Q, R> method, Q request) throws IOException {
        try {
            return ClientCalls.blockingUnaryCall(
                    through, method, CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS), request);
        } catch (StatusRuntimeException e) {
            throw failure(e.getStatus(), e);
        }
    }

    private IOException failure(Status status, Exception cause) {
        String reason = status.getCause() == null ? status.getDescription() : Reasons.of(status.getCause());
        String advice = status.getCode() == Status.Code.OUT_OF_RANGE
                ? "stop all clients that write or compact, and try again"
                : "check the endpoint, the certificates and ETCDCTL_USER with 'etcdctl endpoint health'";
        return new IOException("cannot read from etcd at " + name + " (" + reason + "); " + advice, cause);
    }

    private static RangeRequest.Builder range(KeySpan span) {
        return RangeRequest.newBuilder().setKey(span.key()).setRangeEnd(span.end());
    }

    /** Returns the current revision and the number of keys. */
    RangeResponse count() throws IOException {
        return call(
                KVGrpc.getRangeMethod(), range(KeySpan.ALL).setCountOnly(true).build());
    }

    /** Reads all keys at a revision, in order. The page size adapts to the size of the values. */
    void readAll(long revision, Pages pages) throws IOException {
        KeySpan rest = KeySpan.ALL;
        int limit = FIRST_PAGE_KEYS;
        while (true) {
            RangeResponse page;
            try {
                page = call(
                        KVGrpc.getRangeMethod(),
                        range(rest).setRevision(revision).setLimit(limit).build());
            } catch (IOException e) {
                if (limit == 1 || Status.fromThrowable(e).getCode() != Status.Code.RESOURCE_EXHAUSTED) {
                    throw e;
                }
                limit = Math.max(1, limit / 8);
                continue;
            }
            pages.accept(page.getKvsList());
            if (!page.getMore()) {
                return;
            }
            rest = rest.after(page.getKvs(page.getKvsCount() - 1).getKey());
            limit = page.getSerializedSize() < PAGE_BYTES ? Math.min(MAX_PAGE_KEYS, 2 * limit) : Math.max(1, limit / 2);
        }
    }

    List<LeaseStatus> leases() throws IOException {
        return call(LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance())
                .getLeasesList();
    }

    /** Returns the TTL with which a lease was granted, or 0 if it no longer exists. */
    long grantedTtl(long lease) throws IOException {
        return call(
                        LeaseGrpc.getLeaseTimeToLiveMethod(),
                        LeaseTimeToLiveRequest.newBuilder().setID(lease).build())
                .getGrantedTTL();
    }

    /** Passes the events after one revision up to a later one, with their previous values, to a consumer. */
    void readEvents(long after, long through, EventConsumer events) throws IOException {
        BlockingClientCall<WatchRequest, WatchResponse> watch = WatchGrpc.newBlockingV2Stub(authorized)
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .watch();
        try {
            watch.write(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(KeySpan.ALL.key())
                            .setRangeEnd(KeySpan.ALL.end())
                            .setStartRevision(after + 1)
                            .setPrevKv(true))
                    .build());
            for (long seen = after; seen < through; ) {
                WatchResponse response = watch.read();
                if (response == null || response.getCanceled()) {
                    throw new StatusException(Status.OUT_OF_RANGE.withDescription("its recent history is gone"));
                }
                for (Event event : response.getEventsList()) {
                    events.accept(event);
                    seen = event.getKv().getModRevision();
                }
            }
        } catch (StatusException e) {
            throw failure(e.getStatus(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the import was interrupted");
        } finally {
            watch.cancel("all events were read", null);
        }
    }

    /** Receives the events of {@link #readEvents}. */
    @FunctionalInterface
    interface EventConsumer {
        void accept(Event event) throws IOException;
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
