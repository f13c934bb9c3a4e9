package kvstore.build.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MergedJarTest {
    private static final String SERVICE = "META-INF/services/Engine";

    @TempDir
    Path directory;

    @Test
    void behavesLikeTheClassPath() throws IOException {
        Path first = jar("first", Map.of("A.class", "patched", SERVICE, "one", "module-info.class", ""));
        Path second = jar("second", Map.of("A.class", "original", SERVICE, "two", "META-INF/SIGNER.SF", ""));
        Path file = directory.resolve("merged.jar");

        MergedJar.write(file, List.of(first, second), "1.2", "");

        try (JarFile merged = new JarFile(file.toFile())) {
            assertThat(merged.stream().map(ZipEntry::getName))
                    .containsExactlyInAnyOrder(JarFile.MANIFEST_NAME, "A.class", SERVICE);
            assertThat(merged.getInputStream(merged.getEntry("A.class"))).hasContent("patched");
            assertThat(merged.getInputStream(merged.getEntry(SERVICE))).hasContent("one\ntwo\n");
            assertThat(merged.getManifest().getMainAttributes().getValue("Implementation-Version"))
                    .isEqualTo("1.2");
            assertThat(merged.getManifest().getMainAttributes().getValue("Enable-Final-Field-Mutation"))
                    .isEqualTo("ALL-UNNAMED");
        }
    }

    private Path jar(String name, Map<String, String> entries) throws IOException {
        Path jar = directory.resolve(name + ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue().getBytes(UTF_8));
            }
        }
        return jar;
    }
}
