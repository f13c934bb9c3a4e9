package kvstore.compress;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.zip.DataFormatException;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.Test;

/** Compares the Java implementation with the library, because either may read the tables that the other has written. */
class JavaLz4Test {
    private static final LZ4Factory LIBRARY = LZ4Factory.fastestInstance();
    private static final int MARGIN = 20;

    private final long seed = Setting.seed();
    private final SplittableRandom random = new SplittableRandom(seed);

    @Test
    void libraryReadsOurBlocksWhichAreAboutAsSmallAsItsOwn() {
        long ourBytes = 0;
        long theirBytes = 0;
        for (int i = 0; i < Sample.of(1_000, 50_000); i++) {
            byte[] block = anyBlock(i);

            byte[] compressed = compress(block);

            assertThat(LIBRARY.safeDecompressor().decompress(compressed, block.length))
                    .as("block %d; seed %d", i, seed)
                    .isEqualTo(block);
            ourBytes += compressed.length;
            theirBytes += LIBRARY.fastCompressor().compress(block).length;
        }
        assertThat(ourBytes).as("seed %d", seed).isLessThan(theirBytes * 11 / 10);
    }

    @Test
    void readsItsOwnBlocksAndThoseOfTheLibrary() throws DataFormatException {
        for (int i = 0; i < Sample.of(1_000, 50_000); i++) {
            byte[] block = anyBlock(i);

            byte[] ours = decompress(compress(block), block.length);
            byte[] theirs = decompress(LIBRARY.fastCompressor().compress(block), block.length);

            assertThat(ours).as("block %d; seed %d", i, seed).isEqualTo(block).isEqualTo(theirs);
        }
    }

    @Test
    void corruptBlockNeverReachesOutsideItsRanges() {
        int rejected = 0;
        int blocks = Sample.of(2_000, 100_000);
        for (int i = 0; i < blocks; i++) {
            byte[] block = anyBlock(i);
            byte[] corrupt = compress(block);
            corrupt[random.nextInt(corrupt.length)] = (byte) random.nextInt();
            corrupt = random.nextBoolean() ? corrupt : Arrays.copyOf(corrupt, random.nextInt(corrupt.length));
            try {
                // Both arrays fit exactly, so any access outside the ranges throws.
                JavaLz4.decompress(corrupt, 0, corrupt.length, new byte[block.length], 0, block.length);
            } catch (DataFormatException expected) {
                rejected++;
            } catch (IndexOutOfBoundsException e) {
                throw new AssertionError("block " + i + "; seed " + seed, e);
            }
        }
        assertThat(rejected).as("seed %d", seed).isGreaterThan(blocks / 4);
    }

    /** Returns literals and repetitions of all lengths and distances. The first blocks have each short length. */
    private byte[] anyBlock(int index) {
        byte[] block = new byte[index < 300 ? index : random.nextInt(index % 100 == 0 ? 200_000 : 5_000)];
        int longestRun = 2 << random.nextInt(10);
        int at = 0;
        while (at < block.length) {
            int distance =
                    at == 0 || random.nextBoolean() ? 0 : 1 + random.nextInt(Math.min(at, 1 << random.nextInt(18)));
            for (int end = Math.min(block.length, at + 1 + random.nextInt(longestRun)); at < end; at++) {
                block[at] = distance == 0 ? (byte) random.nextInt() : block[at - distance];
            }
        }
        return block;
    }

    private static byte[] compress(byte[] block) {
        byte[] target = new byte[MARGIN + Lz4Codec.INSTANCE.maxCompressedBytes(block.length)];
        int length = JavaLz4.compress(withMargins(block), MARGIN, block.length, target, MARGIN);
        return Arrays.copyOfRange(target, MARGIN, MARGIN + length);
    }

    private static byte[] decompress(byte[] compressed, int maxLength) throws DataFormatException {
        byte[] target = new byte[MARGIN + maxLength];
        int length = JavaLz4.decompress(withMargins(compressed), MARGIN, compressed.length, target, MARGIN, maxLength);
        return Arrays.copyOfRange(target, MARGIN, MARGIN + length);
    }

    private static byte[] withMargins(byte[] bytes) {
        byte[] padded = new byte[MARGIN + bytes.length + MARGIN];
        System.arraycopy(bytes, 0, padded, MARGIN, bytes.length);
        return padded;
    }
}
