package kvstore.lab;

import java.util.Optional;
import kvstore.StorageEngine;

/**
 * The inputs of a crash test: an engine, a scenario and a seed. An experiment issues the same disk operations on every
 * run, so its crash states are reproducible.
 *
 * @param label the engine's name in messages and commands
 * @param bug the name of the bug planted in the engine, if any
 */
public record Experiment(StorageEngine engine, String label, Scenario scenario, long seed, Optional<String> bug) {
    public static Experiment on(StorageEngine engine, Scenario scenario, long seed) {
        return new Experiment(engine, engine.name(), scenario, seed, Optional.empty());
    }

    /** Returns the command that replays one crash state. */
    public String command(String state) {
        return "./kv crash-lab" + flags() + " --state '" + state + "'";
    }

    /** Returns the command-line flags that select this experiment. */
    public String flags() {
        return " --engine " + label + bug.map(name -> " --bug " + name).orElse("") + " --scenario " + scenario.name()
                + " --seed " + seed;
    }
}
