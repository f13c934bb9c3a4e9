package kvstore.operator;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import kvstore.corruption.FileDamage;
import kvstore.corruption.NodeFile;

/**
 * The step {@code damage NODE FILE HOW SEED}, which corrupts one file of a running or stopped node. The node is not
 * notified, so the corruption may stay undetected during the following steps.
 *
 * @param seed selects the file among those of its kind, and the offset
 */
record Damage(int node, NodeFile kind, FileDamage how, int seed) {
    static final String VERB = "damage";

    /** The commands and this test identify a node's process by its lock, and read its output. */
    private static final List<NodeFile> KINDS =
            List.copyOf(EnumSet.complementOf(EnumSet.of(NodeFile.LOCK, NodeFile.OUTPUT)));

    /** Prefers tables, which occupy most of a disk. */
    static Damage random(int node, Random random) {
        return new Damage(
                node,
                random.nextInt(3) == 0 ? NodeFile.TABLE : KINDS.get(random.nextInt(KINDS.size())),
                List.of(FileDamage.values()).get(random.nextInt(FileDamage.values().length)),
                random.nextInt(10_000));
    }

    static Damage of(Step step) {
        List<String> words = step.words().stream()
                .map(word -> word.toUpperCase(Locale.ROOT).replace('-', '_'))
                .toList();
        return new Damage(
                step.node(),
                NodeFile.valueOf(words.get(2)),
                FileDamage.valueOf(words.get(3)),
                Integer.parseInt(words.get(4)));
    }

    String line() {
        return VERB + " " + node + " " + word(kind) + " " + word(how) + " " + seed;
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    void inject(Session session) throws IOException, InterruptedException {
        Path directory = session.cluster().hosts().directory(node);
        if (kind == NodeFile.TABLE && kind.in(directory).isEmpty()) {
            session.flush(node);
        }
        if (kind == NodeFile.IDENTITY && how == FileDamage.DELETE) {
            var _ = session.cluster().hosts().kill(node); // without this file, no command could stop the process
        }
        Optional<String> change = corruptOneOf(kind.in(directory));
        session.log(line() + " → " + change.orElse("nothing, because there is no such file"));
        if (change.isPresent()) {
            session.record(Step.of(line()));
            session.count("damaged files");
            session.count("damaged files (" + word(kind) + ")");
            session.count("damages by " + word(how));
        }
    }

    /** Chooses the largest file half of the time, because small tables are soon compacted. */
    private Optional<String> corruptOneOf(List<Path> candidates) throws IOException {
        Random random = new Random(seed);
        List<Path> files = new ArrayList<>(candidates);
        while (!files.isEmpty()) {
            Path file = seed % 2 == 0
                    ? files.stream()
                            .max(Comparator.comparingLong(each -> each.toFile().length()))
                            .orElseThrow()
                    : files.get(random.nextInt(files.size()));
            try {
                return how.applyTo(file, random);
            } catch (NoSuchFileException deletedByTheNode) {
                files.remove(file);
            }
        }
        return Optional.empty();
    }
}
