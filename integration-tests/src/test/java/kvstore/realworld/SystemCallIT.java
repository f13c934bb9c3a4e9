package kvstore.realworld;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.Durability;
import kvstore.StorageEngine;
import kvstore.choice.CaseFilter;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fails system calls on the store's files, or kills the process at them. This test samples the calls; the soak test
 * covers all.
 *
 * <p>{@code '-Dkvstore.lab.call=lsm SYNC: EIO at fdatasync no. 3 on wal.log'} runs only that injection; a failure
 * prints this option.
 */
@LongTest
class SystemCallIT {
    private static final int SAMPLE = Sample.of(2, 4);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path scratch;

    static Stream<Arguments> enginesAndModes() {
        Map<String, Arguments> cases = new LinkedHashMap<>();
        for (EngineInMode one : EngineInMode.all()) {
            cases.put(
                    SystemCallSweep.nameOf(one.engine(), one.durability()),
                    Arguments.of(Named.of(one.engine().name(), one.engine()), one.durability()));
        }
        String what = "it looks like 'lsm SYNC: EIO at fdatasync no. 3 on wal.log', and begins with one of: "
                + String.join(", ", cases.keySet());
        List<Arguments> chosen = CaseFilter.of(Setting.CALL, cases, String::startsWith, what);
        return (Setting.CALL.text().isPresent() ? chosen : Sample.oneIn(2, chosen)).stream();
    }

    @BeforeAll
    static void needsStrace() {
        Skipped.ifThereIs(Strace.obstacle(), "system calls that fail and kill");
    }

    @ParameterizedTest
    @MethodSource("enginesAndModes")
    @DisplayName("P1, P6, P7: a kill, an error or a full disk at any system call loses nothing that was acknowledged")
    void nothingIsLostWhicheverSystemCallFailsOrKills(StorageEngine engine, Durability durability) throws IOException {
        String name = SystemCallSweep.nameOf(engine, durability);
        Optional<String> only = Setting.CALL.text();
        if (only.isPresent()) {
            SyscallFault injection = SyscallFault.parse(only.get().substring(name.length()));
            Totals totals = RealWorld.oneSystemCall(engine, durability, injection, Setting.seed(), scratch);
            System.out.println("%s%s: %s, nothing lost".formatted(name, injection, totals));
            return;
        }

        Totals totals = RealWorld.someSystemCalls(engine, durability, SAMPLE, Setting.seed(), scratch);

        System.out.println("%s%s, nothing lost".formatted(name, totals));
        long hits = totals.of("kills at a system call")
                + totals.of("system calls failed with EIO")
                + totals.of("system calls failed with ENOSPC");
        assertThat(hits).as("system calls that were hit").isEqualTo(SAMPLE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KILL at fdatasync no. 3 on wal.log",
                "EIO from pread64 no. 12 on sstable_#.db",
                "ENOSPC at unlink no. 1 on ."
            })
    @DisplayName("Self-test: the printed form of a system call can be parsed again")
    void printedFormCanBeParsedBack(String text) {
        assertThat(SyscallFault.parse(text)).hasToString(text);
    }
}
