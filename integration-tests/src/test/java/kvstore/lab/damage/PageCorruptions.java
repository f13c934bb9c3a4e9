package kvstore.lab.damage;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Page-level corruptions of a file, as caused by a faulty disk. The last page may be partial. */
final class PageCorruptions {
    private final SampleStore sample;
    private final String file;
    private final int pageBytes;
    private final byte[] sound;
    private final int pages;

    PageCorruptions(SampleStore sample, String file, int pageBytes) {
        this.sample = sample;
        this.file = file;
        this.pageBytes = pageBytes;
        this.sound = sample.image().bytes(file);
        this.pages = (sound.length + pageBytes - 1) / pageBytes;
    }

    Stream<Corruption> all() {
        return IntStream.range(0, pages).boxed().flatMap(page -> Stream.concat(alone(page), withOthers(page)));
    }

    private Stream<Corruption> alone(int page) {
        byte[] zeroed = sound.clone();
        Arrays.fill(zeroed, start(page), end(page), (byte) 0);
        return Stream.of(
                corruption(CorruptionKind.ZEROED, page, page, zeroed),
                corruption(CorruptionKind.INSERTED, page, page, joined(page, 2)),
                corruption(CorruptionKind.DROPPED, page, page, joined(page, 0)));
    }

    private Stream<Corruption> withOthers(int page) {
        return IntStream.range(0, pages)
                .filter(other -> other != page)
                .boxed()
                .flatMap(other -> Stream.concat(
                        Stream.of(corruption(CorruptionKind.OVERWRITTEN, page, other, overwritten(page, other))),
                        other > page
                                ? Stream.of(corruption(CorruptionKind.SWAPPED_PAGES, page, other, swapped(page, other)))
                                : Stream.of()));
    }

    private byte[] overwritten(int target, int source) {
        byte[] bytes = sound.clone();
        int length = Math.min(end(target) - start(target), end(source) - start(source));
        System.arraycopy(sound, start(source), bytes, start(target), length);
        return bytes;
    }

    /** Swaps two pages. A partial page is swapped with an equally long prefix of the other. */
    private byte[] swapped(int one, int other) {
        byte[] bytes = overwritten(one, other);
        int length = Math.min(end(one) - start(one), end(other) - start(other));
        System.arraycopy(sound, start(one), bytes, start(other), length);
        return bytes;
    }

    /** Returns the file with one page repeated {@code copies} times. */
    private byte[] joined(int page, int copies) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(sound, 0, start(page));
        for (int i = 0; i < copies; i++) {
            bytes.write(sound, start(page), end(page) - start(page));
        }
        bytes.write(sound, end(page), sound.length - end(page));
        return bytes.toByteArray();
    }

    private int start(int page) {
        return page * pageBytes;
    }

    private int end(int page) {
        return Math.min(start(page) + pageBytes, sound.length);
    }

    private Corruption corruption(CorruptionKind kind, int page, int other, byte[] bytes) {
        String place = String.format(Locale.ROOT, "page %d of %d bytes", page, pageBytes)
                + (other == page ? "" : ", page " + other);
        return Corruption.of(kind, sample, file, place, bytes);
    }
}
