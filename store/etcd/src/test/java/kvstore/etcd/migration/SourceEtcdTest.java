package kvstore.etcd.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.v3.AuthGrpc;
import kvstore.etcd.v3.AuthenticateRequest;
import kvstore.etcd.v3.AuthenticateResponse;
import kvstore.etcd.v3.KVGrpc;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.io.RealDisk;
import org.junit.jupiter.api.Test;

class SourceEtcdTest {
    private final AtomicInteger logins = new AtomicInteger();

    @Test
    void importLogsInAgainWhenItsTokenHasExpired() throws IOException {
        Server etcd = etcdWhoseFirstTokenHasExpired();
        SourceEtcd.Options options = new SourceEtcd.Options(
                "http://127.0.0.1:" + etcd.getPort(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of("root:password"));

        try (SourceEtcd source = SourceEtcd.connect(options, RealDisk.instance())) {
            assertThat(source.count().getCount()).isEqualTo(7);
            assertThat(logins).hasValue(2);
        } finally {
            etcd.shutdownNow();
        }
    }

    private Server etcdWhoseFirstTokenHasExpired() throws IOException {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                .addService(new AuthGrpc.AuthImplBase() {
                    @Override
                    public void authenticate(AuthenticateRequest request, StreamObserver<AuthenticateResponse> caller) {
                        caller.onNext(AuthenticateResponse.newBuilder()
                                .setToken("token." + logins.incrementAndGet())
                                .build());
                        caller.onCompleted();
                    }
                })
                .addService(new KVGrpc.KVImplBase() {
                    @Override
                    public void range(RangeRequest request, StreamObserver<RangeResponse> caller) {
                        if (logins.get() == 1) {
                            caller.onError(
                                    EtcdError.INVALID_TOKEN.exception().status().asException());
                        } else {
                            caller.onNext(RangeResponse.newBuilder().setCount(7).build());
                            caller.onCompleted();
                        }
                    }
                })
                .build()
                .start();
    }
}
