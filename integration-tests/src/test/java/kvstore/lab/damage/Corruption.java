package kvstore.lab.damage;

import java.util.Set;

/**
 * One corruption applied to a copy of a sample.
 *
 * @param files the names of the affected files
 * @param place a description of the location within them
 * @param image the corrupted directory
 */
record Corruption(CorruptionKind kind, Set<String> files, String place, DirectoryImage image) {
    Corruption {
        files = Set.copyOf(files);
    }

    static Corruption of(CorruptionKind kind, SampleStore sample, String file, String place, byte[] bytes) {
        return new Corruption(kind, Set.of(file), place, sample.image().with(file, bytes));
    }

    @Override
    public String toString() {
        return kind + " " + String.join(" ", files.stream().sorted().toList()) + " " + place;
    }
}
