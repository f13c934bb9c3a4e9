package kvstore.build.notices;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the generator of third-party notices with the real catalog and fake jars. */
class ThirdPartyNoticesTest {
    private final List<String> dependencies = new ArrayList<>(List.of("", "The following files have been resolved:"));

    @TempDir
    Path directory;

    @Test
    void textsFromJarsAppearOnce() throws IOException {
        add("org.slf4j:slf4j-api", Map.of("META-INF/LICENSE.txt", "the license\n"));
        add("org.slf4j:slf4j-jdk14", Map.of("META-INF/LICENSE", "the license\r\n", "META-INF/NOTICE", "the notice"));

        assertThat(generate())
                .containsOnlyOnce("the license\n")
                .contains("the notice", "License: MIT; see text 1, 2\n");
    }

    @Test
    void jarWithoutALicenseFileGetsTheStandardTextAndItsCopyright() throws IOException {
        add("com.github.luben:zstd-jni", Map.of("a.class", ""));

        assertThat(generate()).contains("Luben Karavelov", "Meta Platforms", "Redistributions in binary form");
    }

    @Test
    void shadedLibrariesAreListedWithTheirOwnVersions() throws IOException {
        add(
                "io.netty:netty-common",
                Map.of(
                        "META-INF/maven/org.jctools/jctools-core/pom.properties", "version=2\n",
                        "META-INF/DEPENDENCIES", "  - JCTools org.jctools:jctools-core-jdk11:bundle:3\n"));

        generate();

        assertThat(Files.readAllLines(directory.resolve("libraries.txt")))
                .containsExactly(
                        "io.netty:netty-common:1.0 Apache-2.0",
                        "org.jctools:jctools-core-jdk11:3 Apache-2.0 io.netty:netty-common",
                        "org.jctools:jctools-core:2 Apache-2.0 io.netty:netty-common");
    }

    @Test
    void unknownLibraryFailsTheBuild() throws IOException {
        add("org.example:new", Map.of("a.class", ""));

        assertThatThrownBy(this::generate)
                .hasMessageContaining("catalog.json: the license of org.example:new is unknown");
    }

    @Test
    void unknownShadedLibraryFailsTheBuild() throws IOException {
        add("io.grpc:grpc-api", Map.of("META-INF/maven/org.example/hidden/pom.properties", "version=2\n"));

        assertThatThrownBy(this::generate).hasMessageContaining("io.grpc:grpc-api contains [org.example:hidden]");
    }

    @Test
    void missingCopyrightNoticeFailsTheBuild() throws IOException {
        add("org.slf4j:slf4j-api", Map.of("a.class", ""));

        assertThatThrownBy(this::generate).hasMessageContaining("the jars of SLF4J contain no license file");
    }

    private void add(String name, Map<String, String> files) throws IOException {
        Path jar = directory.resolve("library " + dependencies.size() + ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                out.putNextEntry(new ZipEntry(file.getKey()));
                out.write(file.getValue().getBytes(UTF_8));
            }
        }
        dependencies.add("   " + name + ":jar:1.0:" + jar + " -- module some.name [auto]");
    }

    private String generate() throws IOException {
        Path list = Files.write(directory.resolve("dependencies.txt"), dependencies);
        ThirdPartyNotices.main(new String[] {list.toString(), "src/main/shade/licenses", directory.toString()});
        return Files.readString(directory.resolve("THIRD-PARTY-NOTICES.txt"));
    }
}
