package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.net.link.NetworkThread;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Request;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The lifecycle of the clients' threads. Each application has its own class loader, as in an application server. */
@LongTest
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RedeployedClientTest {
    @Test
    void closingTheLastClientStopsAllThreads() throws Exception {
        deployAndAwaitThreads("overlappingClients");
    }

    @Test
    void failedConnectLeavesNoThreads() throws Exception {
        deployAndAwaitThreads("failedConnects");
    }

    @Test
    void clientsCanConnectWhileOthersStopTheThreads() throws Exception {
        deployAndAwaitThreads("concurrentClients");
    }

    @Test
    void closedConnectionFailsRequestsAfterItsThreadHasStopped() throws Exception {
        deployAndAwaitThreads("requestsAfterClose");
    }

    @Test
    void cursorCanBeClosedAfterItsClient() throws Exception {
        deployAndAwaitThreads("lateCursorClose");
    }

    /** Runs a method of {@link Application}, closes its class loader, and waits for the threads that it started. */
    @SuppressWarnings("ReferenceEquality") // class loaders have no other equality
    private static void deployAndAwaitThreads(String method) throws Exception {
        // The JDK's permanent timer thread inherits the class loader of its first user.
        new CompletableFuture<>().completeOnTimeout("", 1, TimeUnit.NANOSECONDS).join();
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        URLClassLoader loader =
                new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
                    // Unloading a second copy of Netty's native library would unlink the copy that later tests use.
                    @Override
                    public Enumeration<URL> findResources(String name) throws IOException {
                        return name.startsWith("META-INF/native/")
                                ? Collections.emptyEnumeration()
                                : super.findResources(name);
                    }
                };

        try (ServedMap served = new ServedMap();
                loader) {
            Thread.currentThread().setContextClassLoader(loader);
            loader.loadClass(Application.class.getName())
                    .getMethod(method, String.class)
                    .invoke(null, served.server.address());
            Thread.currentThread().setContextClassLoader(own);
        }

        Eventually.isTrue(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getContextClassLoader() == loader));
    }

    public static final class Application {
        private static final byte[] KEY = {1};

        private Application() {}

        public static void overlappingClients(String address) throws IOException {
            try (KvClient last = KvClient.connect(address)) {
                KvClient first = KvClient.connect(address);
                first.put(KEY, KEY);
                first.close();
                first.close();
                assertThat(last.withTimeout(Duration.ofDays(1)).get(KEY)).isEqualTo(KEY);
            }
        }

        public static void failedConnects(String address) throws IOException {
            String unused = Address.parse(address).host() + ":" + FreePorts.firstOf(1);
            assertThatThrownBy(() -> KvClient.connect("not a host:1")).hasMessageContaining("not a host");
            assertThatThrownBy(() -> KvClient.connect(unused)).hasMessageContaining("no server answers");
        }

        public static void concurrentClients(String address) throws Exception {
            Callable<Boolean> reconnecting = () -> {
                for (int i = 0; i < 30; i++) {
                    try (KvClient client = KvClient.connect(address)) {
                        client.put(KEY, KEY);
                    }
                }
                return true;
            };
            FutureTask<Boolean> other = new FutureTask<>(reconnecting);
            new Thread(other).start();
            reconnecting.call();
            other.get();
        }

        public static void lateCursorClose(String address) throws Exception {
            Cursor unfinished;
            try (KvClient client = KvClient.connect(address)) {
                for (byte key = 0; key < 20; key++) {
                    client.put(new byte[] {key}, new byte[256 << 10]); // several pages
                }
                unfinished = client.scan(KeyRange.all());
                assertThat(unfinished.next()).isTrue();
            }
            awaitNoNetworkThreads();

            assertThatCode(unfinished::close).doesNotThrowAnyException();
        }

        private static void awaitNoNetworkThreads() throws Exception {
            Eventually.isTrue(
                    () -> Thread.getAllStackTraces().keySet().stream().noneMatch(NetworkThread.class::isInstance));
        }

        public static void requestsAfterClose(String address) throws Exception {
            StoreConnection connection = StoreConnection.open(address);
            connection.hello(HelloRequest.getDefaultInstance()).join();
            connection.close();
            awaitNoNetworkThreads();

            connection.noticeSilence();
            connection.close();
            assertThatThrownBy(connection.ask(Request.getDefaultInstance())::join)
                    .hasCauseInstanceOf(ConnectionLostException.class);
            assertThatThrownBy(connection.hello(HelloRequest.getDefaultInstance())::join)
                    .hasCauseInstanceOf(ConnectionLostException.class);
        }
    }
}
