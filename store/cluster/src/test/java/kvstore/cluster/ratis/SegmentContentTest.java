package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import kvstore.cluster.ratis.SegmentContent.Rest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Parses a segment that is written by Ratis and then corrupted in memory. */
class SegmentContentTest {
    private static final int SECTOR_BYTES = 512;
    private static final int PAGE_BYTES = 4096;

    @TempDir
    private Path directory;

    /** The end offsets of the header and of each entry. */
    private List<Integer> ends;

    private byte[] written;

    @BeforeEach
    void write() throws IOException {
        RatisLog log = RatisLog.write(directory.resolve("log_inprogress_0"), 0, 10, 700, 20, 9_000, 30, 400, 5_000, 1);
        ends = log.ends();
        written = log.bytes();
    }

    @Test
    void allEntriesAreIntactAndZerosFollow() {
        assertThat(SegmentContent.of(written)).isEqualTo(new SegmentContent(ends.size() - 1, end(), Rest.NOTHING));
        assertThat(written.length).isGreaterThan(end());
    }

    @Test
    void aFileThatEndsAnywhereHasTheWholeEntriesBeforeIt() {
        for (int length = 0; length <= end(); length++) {
            SegmentContent content = SegmentContent.of(Arrays.copyOf(written, length));

            int cut = length;
            assertThat(content.entries())
                    .as("entries of %d bytes", length)
                    .isEqualTo(
                            Math.max(0, ends.stream().filter(end -> end <= cut).count() - 1));
            assertThat(content.rest())
                    .as("what follows in %d bytes", length)
                    .isEqualTo(length < ends.get(0) || ends.contains(length) ? Rest.NOTHING : Rest.TORN);
        }
    }

    /** After a power failure, later pages may or may not have reached the disk. */
    @Test
    void missingPageIsATornTailEvenIfIntactEntriesFollow() {
        for (int size : new int[] {SECTOR_BYTES, PAGE_BYTES}) {
            for (int forced : ends) { // all bytes before this offset were fsynced
                for (int page = forced / size * size; page < end(); page += size) {
                    byte[] torn = written.clone();
                    int missing = Math.max(forced, page);
                    Arrays.fill(torn, missing, page + size, (byte) 0);

                    SegmentContent content = SegmentContent.of(torn);

                    assertThat(content.end())
                            .as("sound bytes without those from %d", missing)
                            .isLessThanOrEqualTo(missing);
                    assertThat(content.entries()).isEqualTo(ends.indexOf(content.end()));
                    assertThat(content.rest())
                            .as("what follows without the %d bytes from %d", size, missing)
                            .isNotEqualTo(Rest.DAMAGED);
                }
            }
        }
    }

    @Test
    void anotherByteIsDamage() {
        for (int entry = 1; entry < ends.size(); entry++) {
            for (int at = ends.get(entry - 1) + 2; at < ends.get(entry); at++) { // after the length
                byte[] damaged = written.clone();
                damaged[at] ^= 0x10;

                assertThat(SegmentContent.of(damaged))
                        .as("another byte at %d", at)
                        .isEqualTo(new SegmentContent(entry - 1, ends.get(entry - 1), Rest.DAMAGED));
            }
        }
    }

    private int end() {
        return ends.getLast();
    }
}
