package kvstore.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import kvstore.StorageEngine;
import kvstore.StoreOptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "week1, durability, os",
        "week2, background, off",
        "week2, memtable, 5000B",
        "week3, filter, 0",
        "week3, compression, none",
        "week3, compression, deflate",
        "week3, compaction, none",
        "week3, compaction, tiered",
        "week3, cache, 0B",
        "leveled, compression, zstd",
        "leveled, cache, 3MiB"
    })
    void appliedValueIsReadBack(String name, String setting, String value) {
        StorageEngine engine = Engines.named(name);

        StoreOptions options = EngineSettings.with(StoreOptions.defaults().withoutCompaction(), engine, setting, value);

        assertThat(EngineSettings.valueOf(options, engine, setting)).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            week1   | memtable=1MB        | the engine week1 has no setting 'memtable'
            week2   | filter=0            | engines that have it: leveled, week3
            leveled | background=off      | engines that have it: week2, week3
            week3   | compression=lz4     | only none, deflate
            leveled | compression=deflate | only none, lz4, zstd
            week3   | filtre=0            | filter
            week3   | filter              | needs a value, as in filter=10
            """)
    void settingThatAnEngineWouldIgnoreIsRefused(String name, String setting, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EngineSettings.with(StoreOptions.defaults(), Engines.named(name), setting))
                .withMessageContaining(message);
    }
}
