package kvstore.course.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.bench.compare.Contender;
import kvstore.cli.command.EngineSettings;
import kvstore.cli.command.Engines;
import kvstore.cli.command.TuningFlags;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Suggestion;
import kvstore.course.learn.StudentCode;
import kvstore.course.learn.Watchdog;

/** Parses the engine specifications of {@code kv compare}: an engine name, plus overrides of the store options. */
final class Contenders {
    /** The supported settings, for help text. */
    static final String SETTINGS = "filter=BITS, compression=NAME, compaction=NAME, cache=SIZE, memtable=SIZE";

    private static final List<String> NAMES = List.of("filter", "compression", "compaction", "cache", "memtable");

    private Contenders() {}

    /** Parses the values of {@code --engines}. Rejects duplicates, which would compare an engine with itself. */
    static List<Contender> parse(List<String> texts, StoreOptions options) {
        List<Contender> contenders = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (String text : texts) {
            contenders.add(parse(text, options));
            if (!names.add(text)) {
                throw new IllegalArgumentException("--engines names " + text + " twice; an engine can be compared with "
                        + "itself under other settings, as in leveled,leveled:filter=0");
            }
        }
        return contenders;
    }

    /**
     * Parses a specification such as {@code leveled:filter=0}.
     *
     * @param options the base options, which the specification overrides
     * @throws IllegalArgumentException if it is invalid, or if the engine would ignore a setting, so that identical
     *     contenders would be presented as different
     */
    static Contender parse(String text, StoreOptions options) {
        String[] parts = text.split(":", -1);
        StorageEngine engine = Engines.named(parts[0]);
        StoreOptions own = options;
        for (String setting : Arrays.asList(parts).subList(1, parts.length)) {
            own = with(own, engine, setting);
        }
        return new Contender(text, engine, own);
    }

    /**
     * Inserts the student's versions before each engine that the student has finished. If there is none, the exception
     * explains what the first engine lacks.
     */
    static List<Contender> withOwn(List<Contender> ours, StudentCode code, Consumer<String> notes) throws IOException {
        List<Contender> all = new ArrayList<>();
        List<String> omitted = new ArrayList<>();
        for (Contender contender : ours) {
            Optional<StudentCode.Choice> design = code.ownDesignFor(contender.engine());
            if (design.isPresent()) {
                all.add(inPlaceOf(contender, code.compile(design.get())));
            }
            if (code.isFinished(contender.engine())) {
                all.add(inPlaceOf(contender, code.compile(StudentCode.versionOf(contender.engine()))));
            } else if (Engines.isSimple(contender.engine())) {
                omitted.add(StudentCode.label(contender.name()));
            }
            all.add(contender);
        }
        if (all.size() == ours.size()) {
            code.requireFinished(StudentCode.versionOf(ours.get(0).engine()));
        }
        omitted.forEach(name -> notes.accept("kv: " + name + " is left out, because it is not finished"));
        return all;
    }

    private static Contender inPlaceOf(Contender ours, StudentCode.Compiled own) {
        String name = ours.name().replace(ours.engine().name(), own.engine().name());
        return new Contender(
                StudentCode.label(name), own.engine(), ours.options(), own.classPath(), Watchdog.Child.class);
    }

    private static StoreOptions with(StoreOptions options, StorageEngine engine, String setting) {
        int equals = setting.indexOf('=');
        String name = equals < 0 ? setting : setting.substring(0, equals);
        if (equals < 0 || !NAMES.contains(name)) {
            throw new IllegalArgumentException("an engine that is compared has no setting '" + setting + "', only "
                    + SETTINGS + Suggestion.phrase(name, NAMES));
        }
        EngineSettings.require(engine, name);
        String value = setting.substring(equals + 1);
        return switch (name) {
            case "filter" -> options.withTables(options.tables().withFilterBitsPerKey(bits(value)));
            case "compression" ->
                options.withTables(options.tables().withCompression(TuningFlags.compressionNamed(value)));
            case "compaction" -> options.withCompaction(TuningFlags.compactionNamed(value));
            case "cache" -> options.withBlockCacheBytes(ByteSize.parse(value));
            default -> options.withMemtableBytes(TuningFlags.memtableBytes(value));
        };
    }

    private static int bits(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("filter= takes a number of bits for each key, not '" + text + "'", e);
        }
    }
}
