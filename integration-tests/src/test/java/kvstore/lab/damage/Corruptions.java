package kvstore.lab.damage;

import java.util.Arrays;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates all single corruptions of a sample. The streams are lazy, because each element copies the files. */
final class Corruptions {
    private static final int[] PAGE_BYTES = {512, 4096};
    private static final int[] APPENDED_BYTES = {1, 2, 4, 16, 31, 32, 33, 64, 511, 512, 4096, 70_000};

    private Corruptions() {}

    static Stream<Corruption> of(SampleStore sample, long seed) {
        Stream<Corruption> inFiles = sample.image().names().stream()
                .flatMap(file -> Stream.of(
                                flips(sample, file),
                                cuts(sample, file),
                                appends(sample, file, seed),
                                Arrays.stream(PAGE_BYTES)
                                        .boxed()
                                        .flatMap(bytes -> new PageCorruptions(sample, file, bytes).all()))
                        .flatMap(corruptions -> corruptions));
        return Stream.concat(inFiles, new FileCorruptions(sample).all());
    }

    /** Flips each bit of the file in turn. */
    private static Stream<Corruption> flips(SampleStore sample, String file) {
        byte[] sound = sample.image().bytes(file);
        return IntStream.range(0, sound.length * Byte.SIZE).mapToObj(bit -> {
            byte[] bytes = sound.clone();
            bytes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            String place = "offset " + bit / Byte.SIZE + " bit " + bit % Byte.SIZE;
            return Corruption.of(CorruptionKind.FLIPPED, sample, file, place, bytes);
        });
    }

    /** Truncates the file to every shorter length, including zero. */
    private static Stream<Corruption> cuts(SampleStore sample, String file) {
        byte[] sound = sample.image().bytes(file);
        return IntStream.range(0, sound.length)
                .mapToObj(length -> Corruption.of(
                        CorruptionKind.CUT, sample, file, "to " + length + " bytes", Arrays.copyOf(sound, length)));
    }

    /** Appends zeros, random bytes, or a second copy of the file. */
    private static Stream<Corruption> appends(SampleStore sample, String file, long seed) {
        byte[] sound = sample.image().bytes(file);
        Stream<Corruption> zeros = Arrays.stream(APPENDED_BYTES)
                .mapToObj(count ->
                        appended(sample, file, String.format(Locale.ROOT, "%d zeros", count), new byte[count]));
        Stream<Corruption> noise = Arrays.stream(APPENDED_BYTES).mapToObj(count -> {
            byte[] bytes = new byte[count];
            new Random(seed + count).nextBytes(bytes);
            return appended(sample, file, String.format(Locale.ROOT, "%d random bytes of seed %d", count, seed), bytes);
        });
        return Stream.of(zeros, noise, Stream.of(appended(sample, file, "the file itself", sound)))
                .flatMap(corruptions -> corruptions);
    }

    private static Corruption appended(SampleStore sample, String file, String what, byte[] more) {
        byte[] sound = sample.image().bytes(file);
        byte[] bytes = Arrays.copyOf(sound, sound.length + more.length);
        System.arraycopy(more, 0, bytes, sound.length, more.length);
        return Corruption.of(CorruptionKind.APPENDED, sample, file, what, bytes);
    }
}
