package kvstore.soak;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.OptionalLong;
import java.util.Properties;
import kvstore.realworld.Totals;

/**
 * The persistent progress of soak tests: the seed, the completed rounds of each experiment, and all counts. An
 * experiment and its counts are recorded atomically, so an interrupted soak counts nothing twice.
 */
final class SoakProgress {
    private static final String SEED = "seed";
    private static final String DONE = "rounds.";
    private static final String TOTAL = "total.";

    private final Path file;
    private final Properties properties = new Properties();

    SoakProgress(Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            try (Reader reader = Files.newBufferedReader(file)) {
                properties.load(reader);
            }
        }
    }

    /**
     * Starts or resumes the rounds of a seed. Without a seed, uses the last soak's or a random one. A random seed is
     * persisted before it is used.
     */
    void begin(OptionalLong seed) throws IOException {
        boolean same = seed.isEmpty()
                ? properties.containsKey(SEED)
                : Long.toString(seed.getAsLong()).equals(seedText());
        if (!same) {
            properties.setProperty(SEED, Long.toString(seed.orElseGet(System::nanoTime)));
            save();
        }
    }

    long seed() {
        return Long.parseLong(seedText());
    }

    /** Returns the number of consecutive rounds, from the first, that an experiment has completed. */
    int roundsOf(SoakExperiment experiment) {
        return Integer.parseInt(properties.getProperty(roundsKey(experiment), "0"));
    }

    /** Returns the number of rounds that all the given experiments have completed. */
    int rounds(List<SoakExperiment> experiments) {
        return experiments.stream().mapToInt(this::roundsOf).min().orElse(0);
    }

    /** Records another completed round of an experiment. */
    void add(SoakExperiment experiment, Totals done) throws IOException {
        totals().add(done).all().forEach((name, count) -> properties.setProperty(TOTAL + name, Long.toString(count)));
        properties.setProperty(roundsKey(experiment), Integer.toString(roundsOf(experiment) + 1));
        save();
    }

    /** Returns the totals of all soaks, for all seeds. */
    Totals totals() {
        Totals totals = new Totals();
        properties.stringPropertyNames().stream()
                .filter(name -> name.startsWith(TOTAL))
                .forEach(name ->
                        totals.add(name.substring(TOTAL.length()), Long.parseLong(properties.getProperty(name))));
        return totals;
    }

    private String roundsKey(SoakExperiment experiment) {
        return DONE + seedText() + "." + experiment.name();
    }

    private String seedText() {
        return properties.getProperty(SEED, "");
    }

    private void save() throws IOException {
        Path whole = file.resolveSibling(file.getFileName() + ".tmp");
        try (Writer writer = Files.newBufferedWriter(whole)) {
            properties.store(writer, "What mvn verify -Psoak has done so far. Remove this file to start over.");
        }
        Files.move(whole, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
