package kvstore.course.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.course.compare.engines.Contender;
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

    /** Parses the named engines. Rejects duplicates, which would compare an engine with itself. */
    static List<Contender> parse(List<String> texts, StoreOptions options) {
        List<Contender> contenders = new ArrayList<>();
        Set<String> labels = new HashSet<>();
        for (String text : texts) {
            contenders.add(parse(text, options));
            if (!labels.add(text.replaceFirst(
                    "^[^:]*", Engines.label(contenders.getLast().engine())))) {
                throw new IllegalArgumentException(text + " is named twice; an engine can be compared with "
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
     *
     * @param texts the named engines, where {@code my-week2} and {@code own-lsm} also stand for our {@code week2}; if
     *     empty, the engines of the student's latest week
     */
    static List<Contender> withOwn(List<String> texts, StoreOptions options, StudentCode code, Consumer<String> notes)
            throws IOException {
        Set<String> named = new LinkedHashSet<>();
        for (String text : texts) {
            String engine = text.split(":", -1)[0];
            if (Engines.isOwnDesign(engine)) {
                named.add(Engines.label(code.choose(engine).ours()) + text.substring(engine.length()));
            } else {
                named.add(text.replaceFirst("^" + Engines.MINE, ""));
            }
        }
        if (named.isEmpty()) {
            named.addAll(List.of(Engines.label(code.latest()), Engines.label(Engines.tunedOf(code.latest()))));
        }
        List<Contender> ours = parse(List.copyOf(named), options);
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
                omitted.add(Engines.MINE + contender.name());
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
        String name = Engines.isOwnDesign(own.engine().name())
                ? ours.name().replaceFirst("^[^:]*", own.engine().name())
                : Engines.MINE + ours.name();
        return new Contender(name, own.engine(), ours.options(), own.classPath(), Watchdog.Child.class);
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
