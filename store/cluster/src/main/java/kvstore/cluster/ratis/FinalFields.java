package kvstore.cluster.ratis;

import java.io.IOException;
import java.lang.reflect.Field;

/**
 * Checks at startup that reflection may change a final field, which {@link ElectionLock} needs for each election. Java 26
 * warns about that unless the program declares it, and a later release will refuse it (JEP 500).
 */
final class FinalFields {
    private FinalFields() {}

    private static final class Probe {
        @SuppressWarnings("UnusedVariable") // read by reflection
        final Object value = new Object();
    }

    static void requireMutable() throws IOException {
        requireMutable(new Probe());
    }

    /** @param probe has a final field named {@code value} */
    static void requireMutable(Object probe) throws IOException {
        try {
            Field field = probe.getClass().getDeclaredField("value");
            field.setAccessible(true);
            field.set(probe, field.get(probe));
        } catch (ReflectiveOperationException e) {
            throw new IOException(
                    "this node could not hold an election, because Java forbids changes to final fields;"
                            + " start Java with --enable-final-field-mutation=ALL-UNNAMED",
                    e);
        }
    }
}
