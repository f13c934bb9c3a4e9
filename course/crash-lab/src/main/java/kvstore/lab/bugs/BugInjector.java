package kvstore.lab.bugs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import kvstore.StorageEngine;

/**
 * Injects a bug into engines: patches the sources in memory, compiles them, and loads the engines with the patched
 * classes.
 */
public final class BugInjector {
    private final SourceTree sources;

    public BugInjector(SourceTree sources) {
        this.sources = sources;
    }

    /** Returns a human-readable diff of the bug against the current sources. */
    public List<String> diff(Mutation bug) throws IOException {
        List<String> diff = new ArrayList<>();
        for (SourceChange change : bug.changes()) {
            diff.addAll(change.diff(bug.name(), original(bug, change.file())));
        }
        return diff;
    }

    /** Compiles the patched source files only, and returns their bytecode by class name. */
    public Map<String, byte[]> classes(Mutation bug) throws IOException {
        return InMemoryCompiler.compile(bug.name(), changedSources(bug));
    }

    /** Loads the affected engines with the bug in a new class loader. The original engines are unaffected. */
    public List<StorageEngine> plant(PlantedBug bug) throws IOException {
        ClassLoader loader = new EngineLoader(classes(bug));
        List<StorageEngine> engines = new ArrayList<>();
        for (StorageEngine engine : ServiceLoader.load(StorageEngine.class, loader)) {
            if (bug.engines().contains(engine.name())) {
                engines.add(engine);
            }
        }
        if (engines.size() != bug.engines().size()) {
            throw new BugNotPlantedException(bug.name(), "not all of these engines are there: " + bug.engines());
        }
        return engines;
    }

    private Map<String, String> changedSources(Mutation bug) throws IOException {
        Map<String, String> changed = new LinkedHashMap<>();
        for (SourceChange change : bug.changes()) {
            String source = changed.getOrDefault(change.file(), original(bug, change.file()));
            changed.put(change.file(), change.applyTo(bug.name(), source));
        }
        return changed;
    }

    private String original(Mutation bug, String file) throws IOException {
        return sources.read(file)
                .orElseThrow(
                        () -> new BugNotPlantedException(bug.name(), "there is no " + file + " in " + sources.root()));
    }
}
