package kvstore.admin.doctor;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kvstore.Compression;
import kvstore.compress.BlockCodec;
import kvstore.compress.CompressionUnavailableException;
import kvstore.directory.FileNames;

/**
 * Checks that a store does not have too many tables, and that the compression libraries load on this machine.
 *
 * @param files the names of all files in the directory; empty if there is no store yet
 * @param engine the engine that would open the store
 * @param compression the compression for new tables
 */
record TablesCheck(List<String> files, String engine, Compression compression) {
    /** The table count at which the {@code lsm} engine recommends an upgrade. */
    private static final int MANY = 1000;

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        boolean leveled = files.contains(FileNames.MANIFEST);
        int count = FileNames.numbers(files, FileNames::tableNumber).size();
        if (!leveled && count >= MANY) {
            findings.add(tooMany(count));
        }
        if (leveled || engine.equals("leveled")) {
            for (Compression each : Compression.values()) {
                try {
                    BlockCodec.of(each).load();
                } catch (CompressionUnavailableException e) {
                    findings.add(unavailable(each, e));
                }
            }
        }
        return findings;
    }

    private Finding tooMany(int count) {
        String advice = engine.equals("simple-lsm")
                ? "copy its data to a new store of the leveled engine: 'kv export', and then 'kv import'"
                : "convert it to the leveled engine: 'kv upgrade', and then 'kv compact'";
        return Finding.warning(
                        "tables",
                        String.format(
                                Locale.ROOT,
                                "%,d: reads and starts get slower with each, because its engine never merges them",
                                count),
                        advice)
                .with("tables", count);
    }

    private Finding unavailable(Compression missing, CompressionUnavailableException e) {
        String name = missing.name().toLowerCase(Locale.ROOT);
        String found = "the library of " + name + " does not load from "
                + Path.of(System.getProperty("java.io.tmpdir", "")) + " (" + reason(e) + ")";
        String advice = "choose a directory where programs may run: KV_JAVA_OPTS=-Djava.io.tmpdir=DIR";
        if (missing == compression) {
            return Finding.problem("library", found, advice + "; or another compression: --compression lz4");
        }
        String unless = found + "; a store with such tables cannot be opened";
        return files.contains(FileNames.MANIFEST)
                ? Finding.warning("library", unless, advice)
                : Finding.note("library", unless, advice);
    }

    /** Returns the first line of the cause; the rest lists other load attempts. */
    private static String reason(CompressionUnavailableException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        return String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
    }
}
