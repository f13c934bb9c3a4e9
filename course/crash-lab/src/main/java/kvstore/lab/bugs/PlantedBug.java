package kvstore.lab.bugs;

import java.util.List;
import java.util.stream.Collectors;
import kvstore.lab.Promise;
import kvstore.lab.experiments.ExperimentResult;
import kvstore.lab.experiments.SmallExperiment;

/**
 * A deliberate bug in an engine, detected by an experiment.
 *
 * @param name the name used on the command line, such as {@code tombstone-dropped}
 * @param what a description of the defect
 * @param cost the impact on users
 * @param promise the guarantee that the bug violates
 * @param symptoms the failures that count as detecting the bug
 * @param engines the names of the affected engines
 * @param experiment the experiment that detects the bug
 * @param changes the source changes, which must all be applied together
 */
public record PlantedBug(
        String name,
        String what,
        String cost,
        Promise promise,
        Symptoms symptoms,
        List<String> engines,
        SmallExperiment experiment,
        List<SourceChange> changes)
        implements Bug {
    public PlantedBug {
        engines = List.copyOf(engines);
        changes = List.copyOf(changes);
    }

    /** Returns all engine bugs, in the order of {@code bugs.txt}. */
    public static List<PlantedBug> all() {
        return Bug.all().stream()
                .filter(PlantedBug.class::isInstance)
                .map(PlantedBug.class::cast)
                .toList();
    }

    @Override
    public List<String> places() {
        return engines;
    }

    /** Returns the experiment's title. */
    @Override
    public String finder() {
        return experiment.title();
    }

    /**
     * Returns whether the verdict matches this bug's symptoms, as opposed to the modified store being broken in
     * general.
     */
    public boolean explains(ExperimentResult verdict) {
        return symptoms.fit(verdict);
    }

    /** Returns this bug restricted to one of its engines. */
    public PlantedBug in(String engine) {
        if (!engines.contains(engine)) {
            throw new IllegalArgumentException("the engine cannot have this bug: engine=" + engine + "; of " + engines);
        }
        return new PlantedBug(name, what, cost, promise, symptoms, List.of(engine), experiment, changes);
    }

    /** Returns the named bug, or throws an {@link IllegalArgumentException} that lists the valid names. */
    public static PlantedBug named(String name) {
        List<PlantedBug> all = all();
        return all.stream()
                .filter(bug -> bug.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no such bug: bug=" + name + "; there are "
                        + all.stream().map(PlantedBug::name).collect(Collectors.joining(", "))));
    }
}
