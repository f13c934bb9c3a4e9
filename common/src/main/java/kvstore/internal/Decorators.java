package kvstore.internal;

import java.lang.invoke.VarHandle;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;

/** Finds the store behind {@link ForwardingStore}s, for the capabilities that the API does not show. */
public final class Decorators {
    private static final VarHandle STORE = PrivateFields.find(ForwardingStore.class, "store", KeyValueStore.class);

    private Decorators() {}

    public static KeyValueStore innermost(KeyValueStore store) {
        return store instanceof ForwardingStore decorator ? innermost((KeyValueStore) STORE.get(decorator)) : store;
    }
}
