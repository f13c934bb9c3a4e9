package kvstore.lab.bugs;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import kvstore.StorageEngine;

/**
 * Child-first class loader that loads a second copy of part of the store, with some classes replaced. Types used by
 * both that part and its caller are delegated to the parent loader.
 */
final class EngineLoader extends ClassLoader {
    private static final String OURS = "kvstore.";

    /** Classes shared with an engine: the API with its internals, the disk interface, and the batch codec. */
    private static final String SHARED_WITH_ENGINES =
            "kvstore\\.(([A-Z]|internal\\.|io\\.|codec\\.|explain\\.|watch\\.|lab\\.).*)";

    /** Classes shared with the Raft simulator: everything except the node and the code that runs it. */
    private static final String SHARED_WITH_RAFT = "kvstore\\.(?!raft\\.).*|kvstore\\.raft\\.trace\\..*";

    private final Map<String, byte[]> changed;
    private final String shared;

    EngineLoader(Map<String, byte[]> changed) {
        this(changed, SHARED_WITH_ENGINES);
    }

    private EngineLoader(Map<String, byte[]> changed, String shared) {
        super(StorageEngine.class.getClassLoader());
        this.shared = shared;
        this.changed = Map.copyOf(changed);
        changed.keySet().stream()
                .filter(name -> name.matches(shared))
                .findFirst()
                .ifPresent(name -> {
                    throw new IllegalArgumentException("a class that is shared cannot be changed: class=" + name);
                });
    }

    static EngineLoader ofRaft(Map<String, byte[]> changed) {
        return new EngineLoader(changed, SHARED_WITH_RAFT);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(OURS) || name.matches(shared)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            byte[] bytes = changed.containsKey(name) ? changed.get(name) : original(name);
            return defineClass(name, bytes, 0, bytes.length);
        }
    }

    private byte[] original(String name) throws ClassNotFoundException {
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
