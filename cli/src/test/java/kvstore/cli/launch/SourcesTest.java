package kvstore.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourcesTest {
    @ParameterizedTest
    @CsvSource({
        "cli/src/main/Main.java, 1, true",
        "pom.xml, 1, true",
        "versions.xml, 1, true",
        "packages/patches/src/main/Patch.java, 1, true",
        "course/site/src/main/Site.java, 1, true",
        "benchmarks/peers/src/main/Peer.java, 1, false",
        "cli/src/main/Main.java, -1, false",
        "cli/src/main/Tomorrow.java, 24, false",
        "cli/src/test/MainTest.java, 1, false",
        "integration-tests/test-support/src/main/Ports.java, 1, false"
    })
    void onlyALaterChangeOfTheProgramNeedsABuild(
            String name, int hoursAfterBuild, boolean needed, @TempDir Path repository) throws IOException {
        Instant built = Instant.now().minus(Duration.ofHours(2));
        for (String parent : List.of("course", "benchmarks", "integration-tests")) {
            Files.createDirectories(repository.resolve(parent).resolve("src"));
        }
        Path file = repository.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.createFile(file);
        try (Stream<Path> all = Files.walk(repository)) {
            for (Path path : all.toList()) {
                Files.setLastModifiedTime(path, FileTime.from(built.plus(Duration.ofHours(hoursAfterBuild))));
            }
        }

        assertThat(Sources.haveChanged(repository, FileTime.from(built))).isEqualTo(needed);
    }
}
