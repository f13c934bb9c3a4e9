package kvstore.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import kvstore.StorageEngine;
import kvstore.programs.Libraries;
import org.junit.jupiter.api.Test;

/** Checks the jar and POM of {@code kvstore:kvstore-embedded}, as Maven installs them. */
class EmbeddedJarIT {
    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>([^<]+)</artifactId>");

    private static final Path JAR = Path.of(System.getProperty("embedded.jar", ""));

    @Test
    void jarHasNothingThatAnApplicationCouldHaveItself() throws IOException {
        assertThat(entries(JAR))
                .contains("kvstore/leveled/LeveledEngine.class")
                .allMatch(name -> name.startsWith("kvstore/")
                        || name.equals("module-info.class")
                        || name.equals("META-INF/MANIFEST.MF")
                        || name.equals("META-INF/services/kvstore.StorageEngine"));
    }

    @Test
    void jarOmitsTheSimpleEngines() throws IOException {
        assertThat(entries(JAR)).noneMatch(name -> name.startsWith("kvstore/simple/"));
    }

    @Test
    void jarNamesEveryEngine() throws IOException {
        try (ZipFile jar = new ZipFile(JAR.toFile());
                InputStream services =
                        jar.getInputStream(new ZipEntry("META-INF/services/" + StorageEngine.class.getName()))) {
            assertThat(new String(services.readAllBytes(), UTF_8).lines())
                    .containsExactlyInAnyOrderElementsOf(StorageEngine.all().stream()
                            .map(engine -> engine.getClass().getName())
                            .distinct()
                            .toList());
        }
    }

    @Test
    void jarIsTheModuleKvstore() {
        ModuleDescriptor module =
                ModuleFinder.of(JAR).findAll().iterator().next().descriptor();

        assertThat(module.name()).isEqualTo("kvstore");
        assertThat(module.isAutomatic()).isFalse();
        assertThat(module.exports()).allMatch(ModuleDescriptor.Exports::isQualified);
        assertThat(module.provides())
                .singleElement()
                .satisfies(engines -> assertThat(engines.providers()).hasSameSizeAs(StorageEngine.all()));
    }

    @Test
    void sharedModuleExportsOnlySupportedPackages() {
        ModuleDescriptor module = ModuleFinder.of(Libraries.jar("api"))
                .findAll()
                .iterator()
                .next()
                .descriptor();

        assertThat(module.exports())
                .filteredOn(exports -> !exports.isQualified())
                .extracting(ModuleDescriptor.Exports::source)
                .containsExactlyInAnyOrder("kvstore", "kvstore.explain", "kvstore.io", "kvstore.view", "kvstore.watch");
    }

    @Test
    void pomDependsOnlyOnTheApiAndThirdPartyLibraries() throws IOException {
        String pom = Files.readString(JAR.resolveSibling(".flattened-pom.xml"));

        assertThat(pom).doesNotContain("<parent>");
        assertThat(ARTIFACT.matcher(pom.replaceAll("(?s)<exclusions>.*?</exclusions>", ""))
                        .results()
                        .map(found -> found.group(1)))
                .containsExactlyInAnyOrder(
                        "kvstore-embedded", "kvstore-api", "slf4j-api", "lz4-java", "zstd-jni", "caffeine", "jspecify");
    }

    @Test
    void dependencyOnThePageIsTheOneThatIsInstalled() throws IOException {
        String pom = Files.readString(JAR.resolveSibling(".flattened-pom.xml"));
        String page = Files.readString(JAR.resolveSibling("../../docs/program/embedding.md"));

        Matcher dependency =
                Pattern.compile("(?s)<dependency>(.+?)</dependency>").matcher(page);
        assertThat(dependency.find()).isTrue();
        assertThat(pom.replaceAll("\\s", "")).contains(dependency.group(1).replaceAll("\\s", ""));
    }

    @Test
    void sourcesAndDocumentationOfTheApiComeWithIt() throws IOException {
        assertThat(entries(beside("sources"))).contains("module-info.java", "kvstore/leveled/LeveledEngine.java");
        assertThat(entries(beside("javadoc")))
                .contains("kvstore/StorageEngine.html", "kvstore/view/KeySpace.html", "kvstore/view/StoreMap.html");
    }

    private static Path beside(String classifier) {
        return JAR.resolveSibling(String.valueOf(JAR.getFileName()).replaceFirst("\\.jar$", "-" + classifier + ".jar"));
    }

    /** The names of files in a jar. */
    private static List<String> entries(Path file) throws IOException {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            return jar.stream()
                    .filter(entry -> !entry.isDirectory())
                    .map(ZipEntry::getName)
                    .toList();
        }
    }
}
