package kvstore.course.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import kvstore.CompactionStrategy;
import kvstore.Compression;
import kvstore.StoreOptions;
import kvstore.course.compare.engines.Contender;
import kvstore.course.compare.engines.Lineup;
import kvstore.course.compare.engines.Pair;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContendersTest {
    private static final StoreOptions OPTIONS = StoreOptions.defaults().withMemtableBytes(1 << 20);

    @Test
    void settingsAfterTheNameOverrideTheCommandLine() {
        Contender contender =
                Contenders.parse("leveled:filter=0:compression=zstd:compaction=tiered:cache=4MB:memtable=8KB", OPTIONS);

        assertThat(contender.target().label()).isEqualTo("leveled");
        assertThat(contender.options().tables().filterBitsPerKey()).isZero();
        assertThat(contender.options().tables().compression()).isEqualTo(Compression.ZSTD);
        assertThat(contender.options().compaction()).isEqualTo(CompactionStrategy.TIERED);
        assertThat(contender.options().blockCacheBytes()).isEqualTo(4 << 20);
        assertThat(contender.options().memtableBytes()).isEqualTo(8 << 10);
    }

    @Test
    void unsetOptionsFollowTheCommandLine() {
        Contender contender = Contenders.parse("leveled:filter=5", OPTIONS);

        assertThat(contender.name()).isEqualTo("leveled:filter=5");
        assertThat(contender.options().memtableBytes()).isEqualTo(1 << 20);
        assertThat(contender.options().tables().compression()).isEqualTo(Compression.LZ4);
    }

    @ParameterizedTest
    @CsvSource({
        "leveld, did you mean",
        "leveled:filters=0, did you mean filter",
        "leveled:filter=many, takes a number of bits",
        "leveled:filter=99, filterBitsPerKey=99",
        "leveled:compression=gzip, there is no compression 'gzip'",
        "leveled:, has the form name=value",
        "rocksdb:filter=0, rocksdb has no setting 'filter' here",
        "rockdb, did you mean rocksdb"
    })
    void invalidSpecificationIsRejected(String text, String message) {
        assertThatThrownBy(() -> Contenders.parse(text, OPTIONS))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({
        "lsm:filter=10, the engine lsm has no setting 'filter'; engines that have it: leveled",
        "lsm:memtable=1MB:compression=zstd, the engine lsm has no setting 'compression'; engines that have it: leveled",
        "map:cache=1MB, the engine map has no setting 'cache'; engines that have it: leveled"
    })
    void settingThatAnEngineWouldIgnoreIsRefusedWithThoseThatHaveIt(String text, String message) {
        assertThatThrownBy(() -> Contenders.parse(text, OPTIONS))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void commasAndTheWeeksDirectoriesNameEnginesToo() {
        assertThat(Contenders.names(List.of("week1,week2-lsm", "week3-compaction/:filter=0", "week7-raft")))
                .containsExactly("week1", "week2", "week3:filter=0", "week7");
    }

    @Test
    void eachStepOfWeek3ChangesOneSettingAndTheLastIsTheWholeEngine() throws IOException {
        Lineup lineup = Contenders.steps(List.of("week3:filter=5"), OPTIONS, null);

        assertThat(lineup.contenders().stream()
                        .skip(1)
                        .map(contender -> contender.name() + " "
                                + String.join(
                                        " ",
                                        Stream.of("filter", "compaction", "compression", "cache")
                                                .map(contender::valueOf)
                                                .toList())))
                .containsExactly(
                        "+blocks 0 none none 0B",
                        "+filter 5 none none 0B",
                        "+leveled 5 leveled none 0B",
                        "+tiered 5 tiered none 0B",
                        "+compression 5 leveled deflate 0B",
                        "+cache 5 leveled deflate 256MiB");
        assertThat(lineup.steps())
                .map(Pair::baseline)
                .containsExactly("week2", "+blocks", "+filter", "+leveled", "+leveled", "+compression");
    }
}
