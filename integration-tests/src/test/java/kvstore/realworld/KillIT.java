package kvstore.realworld;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import kvstore.Durability;
import kvstore.StorageEngine;
import kvstore.lab.BrokenPromise;
import kvstore.lab.Promise;
import kvstore.lab.bugs.BugInjector;
import kvstore.lab.bugs.PlantedBug;
import kvstore.lab.bugs.SourceTree;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Repeatedly kills a writing process at a random moment, on one directory that keeps growing. */
class KillIT {
    private static final int KILLS = Sample.of(2, 8);

    /** The maximum number of kills while trying to hit the window between an acknowledgement and its write. */
    private static final int MAX_KILLS = 17;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path temporary;

    static Stream<Arguments> enginesAndModes() {
        return Sample.oneIn(2, EngineInMode.all()).stream()
                .map(one -> Arguments.of(Named.of(one.engine().name(), one.engine()), one.durability()));
    }

    @ParameterizedTest
    @MethodSource("enginesAndModes")
    @DisplayName("P1.1: kill -9 loses nothing that was acknowledged")
    void nothingThatWasAcknowledgedIsLost(StorageEngine engine, Durability durability) throws IOException {
        long seed = Setting.seed();

        Totals totals = new KillLoop(engine, durability, temporary.resolve("data"), seed).run(KILLS);

        System.out.println("%s %s: %s, nothing lost".formatted(engine.name(), durability, totals));
        assertThat(totals.of("kills at random")).isEqualTo(KILLS);
        assertThat(totals.of("writes before kills")).isPositive();
    }

    /** Returns the engines for tests of the laboratory itself. */
    static Stream<Arguments> someEngines() {
        return Sample.oneIn(3, StorageEngine.all()).stream()
                .map(engine -> Arguments.of(Named.of(engine.name(), engine)));
    }

    @ParameterizedTest
    @MethodSource("someEngines")
    @DisplayName("Self-test: a kill exposes an engine that acknowledges buffered writes")
    @LongTest
    void anEngineThatAcknowledgesTooEarlyIsFoundOut(StorageEngine engine) throws IOException {
        PlantedBug bug = PlantedBug.named("acknowledged-in-the-buffer").in(engine.name());
        Path classes = temporary.resolve("classes");
        for (Map.Entry<String, byte[]> planted :
                new BugInjector(SourceTree.find()).classes(bug).entrySet()) {
            Path file = classes.resolve(planted.getKey().replace('.', '/') + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, planted.getValue());
        }
        String classPath = classes + File.pathSeparator + System.getProperty("java.class.path");
        KillLoop kills = new KillLoop(engine, Durability.OS, temporary.resolve("data"), Setting.seed(), classPath);

        BrokenPromise broken = catchThrowableOfType(BrokenPromise.class, () -> kills.run(MAX_KILLS));

        assertThat(broken).isNotNull();
        assertThat(broken.promise()).isEqualTo(Promise.P1);
        assertThat(broken)
                .hasMessageContaining("seed " + Setting.seed())
                .hasMessageContaining("again: mvn verify")
                .hasMessageContaining("-Dit.test=KillIT");
    }
}
