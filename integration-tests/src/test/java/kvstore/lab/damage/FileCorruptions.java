package kvstore.lab.damage;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Whole-file corruptions, as caused by operators or backups: removed, swapped, overwritten and stale files. */
final class FileCorruptions {
    private final SampleStore sample;
    private final DirectoryImage image;
    private final List<Corruption> corruptions = new ArrayList<>();

    FileCorruptions(SampleStore sample) {
        this.sample = sample;
        this.image = sample.image();
    }

    Stream<Corruption> all() {
        for (String file : image.names()) {
            corruptions.add(new Corruption(CorruptionKind.REMOVED, Set.of(file), "", image.without(file)));
            for (String other : image.names()) {
                pair(file, other);
            }
            for (int i = 0; i < sample.stale().size(); i++) {
                old(file, i);
            }
        }
        return corruptions.stream();
    }

    private void pair(String file, String other) {
        if (file.equals(other)) {
            return;
        }
        byte[] bytes = image.bytes(other);
        corruptions.add(new Corruption(
                CorruptionKind.COPIED, Set.of(file), "has the bytes of " + other, image.with(file, bytes)));
        if (file.compareTo(other) < 0) {
            DirectoryImage swapped = image.with(file, bytes).with(other, image.bytes(file));
            corruptions.add(new Corruption(CorruptionKind.SWAPPED_FILES, Set.of(file, other), "", swapped));
        }
    }

    private void old(String file, int copy) {
        DirectoryImage stale = sample.stale().get(copy);
        if (stale.has(file) && !stale.sameFile(file, image)) {
            corruptions.add(new Corruption(
                    CorruptionKind.STALE, Set.of(file), "copy " + copy, image.with(file, stale.bytes(file))));
        }
    }
}
