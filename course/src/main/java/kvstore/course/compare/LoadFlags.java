package kvstore.course.compare;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.Limits;
import kvstore.bench.CommonOptions;
import kvstore.bench.workload.KeyChoice;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Workload;
import kvstore.cli.command.CommandContext;
import kvstore.cli.data.ImportCommand;
import kvstore.cli.data.ImportFlags;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Suggestion;
import kvstore.cli.transfer.EntrySource;
import kvstore.cli.transfer.ImportEntry;
import kvstore.course.compare.engines.LoadSettings;
import kvstore.course.compare.engines.OwnData;
import kvstore.course.compare.engines.Probe;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** The options of {@code kv compare} that define the work. */
final class LoadFlags {
    static final int DEFAULT_SIZE = 4_000;

    private static final int MAX_ENTRIES = 10_000_000;
    private static final int MAX_SIZES = 8;
    private static final int MAX_THREADS = 64;
    private static final int DEFAULT_FILE_ENTRIES = 100_000;
    private static final long DEFAULT_FILE_BYTES = 8_000_000;
    private static final Pattern COUNT = Pattern.compile("(-?[0-9]{1,10})([kKmM]?)");
    private static final String DEFAULT_WORKLOADS =
            "fillsync,fillrandom,readrandom,readmissing,seekrandom,overwrite,readcold,burst,fillheap";

    @Option(
            names = "--workloads",
            paramLabel = "NAME",
            description =
                    "Workloads to run, or \"all\". Default fillsync, fillrandom, readrandom, readmissing, seekrandom,"
                            + " overwrite, readcold, burst and fillheap.")
    List<String> workloads = new ArrayList<>();

    @Option(
            names = "--num",
            paramLabel = "N",
            description = "Keys in a store, such as 500 or 10k. Several sizes show trends. Default 4k.")
    List<String> entries = new ArrayList<>();

    @Option(
            names = "--value-size",
            paramLabel = "B",
            description = "Bytes per value, such as 100 or 4KB. Default 1000.")
    @Nullable
    String valueSize;

    @Option(
            names = "--compressible",
            paramLabel = "PERCENT",
            description = "Part of each value that compresses well. Default 50.")
    @Nullable
    Integer compressible;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "Take the keys and values from a file that 'kv import' reads: the first --num, or else up to"
                    + " 100k keys or 8 MB. --format, --encoding and the options for a table describe the file.")
    @Nullable
    String from;

    @ArgGroup(validate = false)
    @Nullable
    ImportFlags format;

    @Option(names = "--threads", paramLabel = "T", description = "Threads per workload. Default 1.")
    int threads = 1;

    @Option(
            names = "--keys",
            paramLabel = "HOW",
            description =
                    "Distribution of random keys: uniform, or zipfian (a few keys are used very often). Default zipfian "
                            + "for YCSB, otherwise uniform.")
    @Nullable
    String keys;

    @Option(names = "--seed", paramLabel = "N", description = "Seed of the keys and values. Default 20260101.")
    long seed = 20_260_101;

    /**
     * Validates the options, and reads the user's data if there is any.
     *
     * @param dataFile receives that data
     */
    LoadSettings load(CommandContext context, int defaultSize, Path dataFile) throws IOException {
        List<Integer> sizes = sizes(context.flags().connect != null);
        CommonOptions.requireWithin("--threads", threads, 1, MAX_THREADS);
        int percent = Objects.requireNonNullElse(compressible, 50);
        CommonOptions.requireWithin("--compressible", percent, 0, 100);
        long valueBytes = ByteSize.parse(Objects.requireNonNullElse(valueSize, "1000"));
        CommonOptions.requireWithin("--value-size", valueBytes, 1, Limits.MAX_VALUE_BYTES);
        List<String> chosen = chosen();
        KeyChoice choice = keyChoice();
        List<OwnData.Source> source = List.of();
        if (from != null) {
            List<Map.Entry<byte[], byte[]>> own = read(context, from, sizes);
            source = List.of(OwnData.write(from, own, dataFile));
            sizes = sizes.isEmpty() ? List.of(own.size()) : sizes;
            valueBytes = Math.max(1, own.stream().mapToLong(LoadFlags::bytes).sum() / own.size() - Keys.BYTES);
        } else if (format != null) {
            throw new IllegalArgumentException(
                    "the options of 'kv import', such as --key, describe the file of --from; add --from FILE");
        }
        sizes = sizes.isEmpty() ? List.of(defaultSize) : sizes;
        if (threads > sizes.getFirst()) {
            throw new IllegalArgumentException(
                    "--threads " + threads + " needs as many entries; --num is " + sizes.getFirst());
        }
        List<Workload> timed = Workload.compared().stream()
                .filter(workload -> chosen.contains(workload.id()))
                .toList();
        return new LoadSettings(
                timed.isEmpty() ? List.of(Workload.FILLRANDOM) : timed,
                sizes.getLast(),
                (int) valueBytes,
                threads,
                percent,
                choice,
                seed,
                sizes,
                Stream.of(Probe.values())
                        .filter(probe -> chosen.contains(probe.id()))
                        .toList(),
                source);
    }

    /** Returns the store sizes in ascending order, or none for the default. */
    private List<Integer> sizes(boolean remote) {
        List<Long> sizes =
                split(entries).map(LoadFlags::count).distinct().sorted().toList();
        if (sizes.size() > 1 && sizes.contains(0L)) {
            throw new IllegalArgumentException(
                    "--num has a size of 0; commas separate sizes, so write 100k or 100000, not 100,000");
        }
        sizes.forEach(size -> CommonOptions.requireWithin("--num", size, 1, MAX_ENTRIES));
        if (sizes.size() > MAX_SIZES) {
            throw new IllegalArgumentException("--num takes 1 to " + MAX_SIZES + " sizes, not " + sizes.size());
        }
        if (remote && sizes.size() > 1) {
            throw new IllegalArgumentException("with --connect, --num takes one size; run the command for each size");
        }
        return sizes.stream().map(Long::intValue).toList();
    }

    private static long count(String text) {
        Matcher count = COUNT.matcher(text);
        if (!count.matches()) {
            String wanted = text.matches("[0-9]+") ? "a smaller number" : "a whole number, such as 500, 10k or 1M";
            throw new IllegalArgumentException(
                    "--num takes " + wanted + ", not '" + text + "' (see kv compare --help)");
        }
        return Long.parseLong(count.group(1))
                * switch (count.group(2)) {
                    case "" -> 1;
                    case "k", "K" -> 1_000;
                    default -> 1_000_000;
                };
    }

    private static Stream<String> split(List<String> values) {
        return values.stream().flatMap(value -> Stream.of(value.split(",", -1)));
    }

    /** Returns the names of the workloads and probes to run. */
    private List<String> chosen() {
        List<String> inserting = List.of(Workload.YCSB_D.id(), Workload.YCSB_E.id());
        List<String> known = Stream.concat(
                        Workload.compared().stream().map(Workload::id),
                        Stream.of(Probe.values()).map(Probe::id))
                .toList();
        List<String> chosen = new ArrayList<>();
        for (String name : split(workloads.isEmpty() ? List.of(DEFAULT_WORKLOADS) : workloads)
                .toList()) {
            String id = name.toLowerCase(Locale.ROOT);
            if (id.equals("all")) {
                known.stream()
                        .filter(any -> from == null || !inserting.contains(any))
                        .forEach(chosen::add);
            } else if (!known.contains(id)) {
                throw new IllegalArgumentException("there is no workload '" + name + "', only "
                        + String.join(", ", known) + Suggestion.phrase(name, known));
            } else if (from != null && inserting.contains(id)) {
                throw new IllegalArgumentException(
                        id + " adds new keys, which --from cannot supply; leave out one of them");
            } else {
                chosen.add(id);
            }
        }
        return chosen;
    }

    private KeyChoice keyChoice() {
        if (keys == null) {
            return KeyChoice.USUAL;
        }
        return switch (keys.toLowerCase(Locale.ROOT)) {
            case "uniform" -> KeyChoice.UNIFORM;
            case "zipfian" -> KeyChoice.ZIPFIAN;
            default ->
                throw new IllegalArgumentException("keys are uniform or zipfian, not '" + keys + "'"
                        + Suggestion.phrase(keys, List.of("uniform", "zipfian")));
        };
    }

    /** Returns the file's first entries with distinct keys. A repeated key keeps its last value, as in an import. */
    private List<Map.Entry<byte[], byte[]>> read(CommandContext context, String file, List<Integer> sizes)
            throws IOException {
        if (valueSize != null || compressible != null) {
            throw new IllegalArgumentException("--from supplies the values; leave out --value-size and --compressible");
        }
        Map<ByteBuffer, Map.Entry<byte[], byte[]>> own = new LinkedHashMap<>();
        int maxEntries = sizes.isEmpty() ? DEFAULT_FILE_ENTRIES : sizes.getLast();
        long maxBytes = sizes.isEmpty() ? DEFAULT_FILE_BYTES : Long.MAX_VALUE;
        ImportCommand.read(context, file, Objects.requireNonNullElseGet(format, ImportFlags::new), (source, _) -> {
            if (readInto(own, source, maxEntries, maxBytes) && sizes.isEmpty()) {
                context.note("kv: only the first " + own.size() + " keys of " + file + " are used; --num takes more");
            }
        });
        if (own.isEmpty()) {
            throw new IllegalArgumentException(file + " has no entries");
        }
        if (!sizes.isEmpty() && own.size() < maxEntries) {
            throw new IllegalArgumentException(
                    "--num is " + maxEntries + ", but " + file + " has only " + own.size() + " keys");
        }
        return List.copyOf(own.values());
    }

    /** Returns whether entries are left. */
    private static boolean readInto(
            Map<ByteBuffer, Map.Entry<byte[], byte[]>> own, EntrySource source, int maxEntries, long maxBytes)
            throws IOException {
        long bytes = 0;
        for (ImportEntry next = source.next(); next != null; next = source.next()) {
            if (own.size() == maxEntries || bytes >= maxBytes) {
                return true;
            }
            Map.Entry<byte[], byte[]> entry = Map.entry(next.key(), next.value());
            bytes += own.put(ByteBuffer.wrap(next.key()), entry) == null ? bytes(entry) : 0;
        }
        return false;
    }

    private static long bytes(Map.Entry<byte[], byte[]> entry) {
        return (long) entry.getKey().length + entry.getValue().length;
    }
}
