package kvstore.production.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import kvstore.CorruptionException;
import kvstore.io.ReadFile;

/**
 * The manifests of a {@link BackupTarget} at one point in time. Operators rename manifests to protect them from
 * pruning, so a manifest is recognised by its content, under any name. Subdirectories are not searched.
 */
final class Catalog {
    private static final int SAMPLE_BYTES = 4096;
    private static final String HEADER = "kvstore backup format";

    /** Any one of these lines identifies a manifest, even if its header is corrupt. */
    private static final Pattern MANIFEST_LINE =
            Pattern.compile(HEADER + "|(?m:^(cluster|group) [0-9a-f-]{36}\\s|^file \\S+ [0-9]+ [0-9a-f]{64})");

    /** Covers manifests that were compressed, emptied or overwritten. */
    private static final Pattern MANIFEST_NAME = Pattern.compile("\\.backup\\b|[0-9]{8}T[0-9]{6}Z");

    /** Excludes the whitespace and escape characters that occur in logs. */
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\x00-\\x08\\x0e-\\x1a\\x1c-\\x1f]");

    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");

    /** Both maps are in name order, which is chronological for generated names. */
    private final Map<String, Backup> readable = new LinkedHashMap<>();

    private final Map<String, IOException> unreadable = new LinkedHashMap<>();

    /** Files that are certainly manifests, as opposed to those that only have a manifest's name. */
    private final Set<String> recognised = new HashSet<>();

    private Catalog() {}

    /** Reads every file that might be a manifest. A file that cannot be read is recorded and does not fail the call. */
    static Catalog of(BackupTarget target) throws IOException {
        Catalog catalog = new Catalog();
        for (String name : target.list()) {
            try {
                if (!target.isLock(name)
                        && !target.disk().isDirectory(target.path().resolve(name))) {
                    catalog.add(name, target);
                }
            } catch (IOException e) {
                catalog.unreadable.put(name, e);
            }
        }
        return catalog;
    }

    private void add(String name, BackupTarget target) throws IOException {
        Path path = target.path().resolve(name);
        byte[] sample = new byte[(int) Math.min(SAMPLE_BYTES, target.disk().size(path))];
        try (ReadFile file = target.disk().openRead(path)) {
            file.read(0, sample, 0, sample.length);
        }
        // Dropping NUL bytes reveals a manifest that an editor saved as UTF-16.
        String text = new String(sample, StandardCharsets.ISO_8859_1).replace("\0", "");
        if (MANIFEST_LINE.matcher(text).find() || (!text.isEmpty() && HEADER.startsWith(text))) {
            recognised.add(name);
            readable.put(name, target.read(name));
        } else if (MANIFEST_NAME.matcher(name).find() || (!name.startsWith(".") && isBinary(sample))) {
            throw new CorruptionException(path, 0, "a backup manifest", "other bytes");
        }
    }

    /**
     * Returns whether the sample is binary data. Such a file may be a manifest that was compressed, encrypted or
     * zeroed.
     */
    private static boolean isBinary(byte[] sample) {
        return CONTROL_CHARACTER
                .matcher(new String(sample, StandardCharsets.ISO_8859_1))
                .find();
    }

    /** Returns the intact manifests by name. */
    Map<String, Backup> readable() {
        return readable;
    }

    /**
     * Returns an unreadable manifest, with the cause, that may be newer than the given backup. Its cluster is unknown,
     * and so is its age if it was renamed.
     */
    Optional<Map.Entry<String, IOException>> unreadableAfter(Optional<String> backup) {
        String time = backup.filter(BackupTarget::isGenerated).orElse("");
        return unreadable.entrySet().stream()
                .filter(file -> BackupTarget.isGenerated(file.getKey())
                        ? file.getKey().compareTo(time) > 0
                        : recognised.contains(file.getKey()) || backup.isEmpty())
                .findFirst();
    }

    /** Returns the unreadable files that may be manifests, with the cause. */
    Map<String, IOException> unreadable() {
        return unreadable;
    }

    /** Returns the names of the backups that lack slots. */
    List<String> partial() {
        return readable.entrySet().stream()
                .filter(entry -> entry.getValue().isPartial())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the clusters that have a complete backup. */
    List<UUID> clusters() {
        return readable.values().stream()
                .filter(backup -> !backup.isPartial())
                .map(Backup::cluster)
                .distinct()
                .toList();
    }

    /**
     * Returns the name of a cluster's newest intact and complete backup: the last generated name, unless a renamed
     * backup has newer data.
     */
    Optional<String> newestOf(UUID cluster) {
        List<Map.Entry<String, Backup>> own = readable.entrySet().stream()
                .filter(entry -> entry.getValue().cluster().equals(cluster)
                        && !entry.getValue().isPartial())
                .toList();
        Optional<Map.Entry<String, Backup>> newest = own.stream()
                .filter(entry -> BackupTarget.isGenerated(entry.getKey()))
                .reduce((older, newer) -> newer);
        for (Map.Entry<String, Backup> other : own) {
            if (!BackupTarget.isGenerated(other.getKey())
                    && (newest.isEmpty()
                            || other.getValue().isAheadOf(newest.get().getValue()))) {
                newest = Optional.of(other);
            }
        }
        return newest.map(Map.Entry::getKey);
    }

    /**
     * The manifests and data files that pruning deletes.
     *
     * @param files SHA-256 names in the {@code files} directory
     */
    record Obsolete(List<String> manifests, List<String> files) {}

    /**
     * Selects all but the newest {@code keep} backups of a cluster, and the data files that no remaining manifest
     * references. Renamed backups, backups of other clusters and files of other programs are never selected.
     *
     * @param storedFiles the names in the {@code files} directory
     * @throws IOException if there is something to delete while a possible manifest is unreadable, because the files
     *     that it references are unknown
     */
    Obsolete obsolete(int keep, UUID cluster, Collection<String> storedFiles) throws IOException {
        List<String> own = readable.entrySet().stream()
                .filter(entry -> BackupTarget.isGenerated(entry.getKey())
                        && entry.getValue().cluster().equals(cluster))
                .map(Map.Entry::getKey)
                .toList();
        List<String> manifests = own.subList(0, Math.max(0, own.size() - keep));
        Set<String> referenced = new HashSet<>();
        readable.forEach((name, backup) -> {
            if (!manifests.contains(name)) {
                referenced.addAll(backup.distinctFiles().keySet());
            }
        });
        List<String> files = storedFiles.stream()
                .filter(file -> SHA_256.matcher(file).matches() && !referenced.contains(file))
                .toList();
        if (!unreadable.isEmpty() && !(manifests.isEmpty() && files.isEmpty())) {
            throw unreadable.values().iterator().next();
        }
        return new Obsolete(manifests, files);
    }
}
