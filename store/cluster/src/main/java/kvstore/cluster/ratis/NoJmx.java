package kvstore.cluster.ratis;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A no-op replacement for Ratis' {@code JmxRegister} in {@code kv.jar}. Ratis has no setting to disable JMX
 * registration, which would initialize the JVM's management classes at every node start. {@code kv cluster status}
 * shows the same information.
 */
public class NoJmx {
    /** Registers nothing, and returns {@code null} as the JMX name. */
    public @Nullable String register(Object member, Iterable<Supplier<String>> names) {
        return null;
    }

    /** Returns false, because nothing was registered. */
    public boolean unregister() {
        return false;
    }
}
