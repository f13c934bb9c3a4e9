package org.apache.ratis.util;

import java.util.function.Supplier;

/**
 * A no-op replacement for Ratis' class of this name. Ratis has no setting to disable JMX registration, which would
 * initialize the JVM's management classes at every node start. {@code kv cluster status} shows the same information.
 */
public class JmxRegister {
    /** Registers nothing, and returns {@code null} as the JMX name. */
    public String register(Object member, Iterable<Supplier<String>> names) {
        return null;
    }

    /** Returns false, because nothing was registered. */
    public boolean unregister() {
        return false;
    }
}
