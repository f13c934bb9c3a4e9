package kvstore.simple.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.directory.FileNames;
import kvstore.io.ForwardingDisk;
import kvstore.io.sim.SimulatedDisk;

/** A disk that compares each new manifest with the previous one, and so records every flush and every merge. */
final class MergeTrace extends ForwardingDisk {
    private static final Pattern TABLE = Pattern.compile("table ([0-9]+) level ([0-9])");
    private static final String HEADING = "flush    L0    L1    L2    L3    L4    L5    L6   merges: output level, KiB";
    private static final int FIRST_SHOWN = 12;
    private static final int COSTLIEST_SHOWN = 6;

    private final SimulatedDisk simulated;
    private final List<Flush> flushes = new ArrayList<>();
    private Map<Long, Listed> tables = Map.of();

    private record Listed(int level, long bytes) {}

    /** A flush with the merges that followed it, and the tables after these. */
    private record Flush(int number, List<Listed> merges, List<Listed> tables) {
        long mergedBytes() {
            return merges.stream().mapToLong(Listed::bytes).sum();
        }

        @Override
        public String toString() {
            StringBuilder row = new StringBuilder(String.format(Locale.ROOT, "%5d", number));
            for (int level = 0; level < Version.LEVELS; level++) {
                long bytes = bytesOn(level, tables);
                row.append(String.format(Locale.ROOT, "%6s", bytes == 0 ? "." : Math.ceilDiv(bytes, 1024)));
            }
            int level = -1;
            for (Listed merge : merges) {
                row.append(merge.level() == level ? " +" : (level < 0 ? "   L" : ", L") + merge.level());
                row.append(' ').append(Math.ceilDiv(merge.bytes(), 1024));
                level = merge.level();
            }
            return row.toString();
        }
    }

    MergeTrace(SimulatedDisk disk) {
        super(disk);
        this.simulated = disk;
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        super.rename(from, to);
        if (to.endsWith(FileNames.MANIFEST)) {
            recordCommit(to);
        }
    }

    private void recordCommit(Path manifest) throws IOException {
        Map<Long, Listed> next = new HashMap<>();
        List<Listed> added = new ArrayList<>();
        String text = new String(simulated.bytesOf(manifest), UTF_8);
        for (MatchResult line : TABLE.matcher(text).results().toList()) {
            long number = Long.parseLong(line.group(1));
            Listed table = tables.get(number);
            if (table == null) {
                table = new Listed(
                        Integer.parseInt(line.group(2)), size(manifest.resolveSibling(FileNames.table(number))));
                added.add(table);
            }
            next.put(number, table);
        }
        boolean isMerge = !next.keySet().containsAll(tables.keySet());
        tables = next;
        if (added.isEmpty()) {
            return;
        }
        List<Listed> merges = new ArrayList<>();
        if (isMerge) {
            int output = added.getFirst().level();
            merges.addAll(flushes.removeLast().merges());
            merges.add(new Listed(output, bytesOn(output, added)));
        }
        flushes.add(new Flush(flushes.size() + 1, merges, List.copyOf(next.values())));
    }

    private static long bytesOn(int level, List<Listed> tables) {
        return tables.stream()
                .filter(table -> table.level() == level)
                .mapToLong(Listed::bytes)
                .sum();
    }

    int flushCount() {
        return flushes.size();
    }

    /** Saves a row for each flush in a file. Returns the first and the costliest rows, and the file's name. */
    String report() throws IOException {
        Path file = Files.createDirectories(Path.of("target")).resolve("write-budget.txt");
        Files.writeString(file, table(flushes.stream()));
        Stream<Flush> costliest = flushes.stream()
                .skip(FIRST_SHOWN)
                .sorted(Comparator.comparingLong(Flush::mergedBytes).reversed())
                .limit(COSTLIEST_SHOWN)
                .sorted(Comparator.comparingInt(Flush::number));
        return "KiB on each level after the first " + FIRST_SHOWN + " flushes, and after the costliest later ones:\n"
                + table(Stream.concat(flushes.stream().limit(FIRST_SHOWN), costliest))
                + "All " + flushes.size() + " flushes: " + file.toAbsolutePath();
    }

    private static String table(Stream<Flush> rows) {
        StringBuilder text = new StringBuilder(HEADING + "\n");
        rows.forEach(row -> text.append(row).append('\n'));
        return text.toString();
    }
}
