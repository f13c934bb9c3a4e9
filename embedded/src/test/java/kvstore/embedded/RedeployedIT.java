package kvstore.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Class loader leaks when an application server deploys and undeploys applications while its threads live on. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@LongTest
class RedeployedIT {
    /** Log space is preallocated in the background once the log exceeds this size. */
    private static final int MANY_BYTES = 1 << 20;

    @TempDir
    Path directory;

    private final ReferenceQueue<ClassLoader> unloaded = new ReferenceQueue<>();

    static Stream<String> engines() {
        return StorageEngine.all().stream().map(StorageEngine::name);
    }

    /** Tolerates one leftover: a JDK cache may retain a class of the most recently deployed application. */
    @ParameterizedTest
    @MethodSource("engines")
    void applicationThatClosedItsStoreLeavesNoClassInMemory(String engine) throws Exception {
        WeakReference<ClassLoader> first = deployAndRemove(engine);
        WeakReference<ClassLoader> second = deployAndRemove(engine);

        assertThat(awaitUnloaded()).isIn(first, second);
    }

    /** When the server owns the store, the store's threads serve successive applications. */
    @Test
    @SuppressWarnings("ReferenceEquality") // class loaders have no other equality
    void threadsThatOutliveAStoreDoNotHoldTheApplicationThatOpenedIt() throws Exception {
        Thread caller = Thread.currentThread();
        ClassLoader ours = caller.getContextClassLoader();
        try (URLClassLoader application = new URLClassLoader(new URL[0], ours)) {
            caller.setContextClassLoader(application);
            new Application(directory, "lsm").call();
            caller.setContextClassLoader(ours);

            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> thread.getContextClassLoader() == application)
                    .isEmpty();
        } finally {
            caller.setContextClassLoader(ours);
        }
    }

    private WeakReference<ClassLoader> deployAndRemove(String engine) throws Exception {
        try (URLClassLoader loader = new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
            Object application = loader.loadClass(Application.class.getName())
                    .getConstructor(Path.class, String.class)
                    .newInstance(directory, engine);
            assertThat(((Callable<?>) application).call()).isEqualTo(MANY_BYTES);
            return new WeakReference<>(loader, unloaded);
        }
    }

    /** The store's threads exit after being idle for a second. */
    private Reference<?> awaitUnloaded() throws InterruptedException {
        Reference<?> found = null;
        while (found == null) {
            System.gc();
            found = unloaded.remove(100);
        }
        return found;
    }

    private static URL[] classPath() throws IOException {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        return urls.toArray(new URL[0]);
    }

    /** An application that uses a store and closes it. */
    public static final class Application implements Callable<Integer> {
        private final Path directory;
        private final String engine;

        public Application(Path directory, String engine) {
            this.directory = directory;
            this.engine = engine;
        }

        @Override
        public Integer call() throws IOException {
            byte[] key = "key".getBytes(UTF_8);
            try (KeyValueStore store = StorageEngine.named(engine).open(directory, StoreOptions.defaults())) {
                store.put(key, new byte[MANY_BYTES / 2]);
                store.put(key, new byte[MANY_BYTES]);
                store.flush();
                return Objects.requireNonNull(store.get(key)).length;
            }
        }
    }
}
