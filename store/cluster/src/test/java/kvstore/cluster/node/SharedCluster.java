package kvstore.cluster.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A three-node cluster shared by all tests that leave its nodes running. The first such test starts it, and it lives
 * until the JVM exits, because Maven restarts JUnit for each class. A test class obtains it with {@code
 * @ExtendWith(SharedCluster.class)} and a {@link TestCluster} parameter of its constructor or of a test, and uses its
 * own keys. A test that stops or partitions nodes needs its own cluster.
 */
public final class SharedCluster implements ParameterResolver {
    /** Holder that starts the shared cluster lazily. */
    private static final class Running {
        static final TestCluster CLUSTER = start();
    }

    private static TestCluster start() {
        try {
            Path directory = Files.createTempDirectory("shared-cluster");
            TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(cluster, directory)));
            return cluster;
        } catch (Exception e) {
            throw new IllegalStateException("no cluster for the tests", e);
        }
    }

    private static void end(TestCluster cluster, Path directory) {
        try {
            cluster.close();
            delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> below = Files.walk(directory)) {
            for (Path path : below.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return Running.CLUSTER;
    }
}
