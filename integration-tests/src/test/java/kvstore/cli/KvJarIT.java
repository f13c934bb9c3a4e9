package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** The all-in-one jar of {@code mvn package}, which users also put on the class path of their own programs. */
class KvJarIT {
    /**
     * Classes that are not relocated: libraries whose native code is bound to class names, and the API's annotations.
     */
    private static final String KEEPS_ITS_NAME =
            "(net/jpountz|com/github/luben/zstd|org/jline/nativ|org/jspecify/annotations)/.+";

    /** Zstandard's native code, which that library puts at the root of the jar. */
    private static final String NATIVE = "(aix|darwin|freebsd|linux|win)/[a-z0-9_]+/libzstd-jni-.+";

    private static final Path JAR = KvProcess.launcher().resolveSibling("cli/target/kv.jar");

    @Test
    void librariesHaveNamesThatNoOtherProgramUses() throws IOException {
        List<String> classes = classes();

        assertThat(classes).contains("kvjar/com/google/gson/Gson.class");
        assertThat(classes)
                .filteredOn(name -> !name.matches("(kvstore|kvjar)/.+"))
                .filteredOn(name -> !name.matches(KEEPS_ITS_NAME) && !name.matches(NATIVE))
                .isEmpty();
    }

    @Test
    void manifestAllowsTheChangeOfAFinalFieldThatElectionsNeed() throws IOException {
        try (JarFile jar = new JarFile(JAR.toFile())) {
            assertThat(jar.getManifest().getMainAttributes().getValue("Enable-Final-Field-Mutation"))
                    .isEqualTo("ALL-UNNAMED");
        }
    }

    @Test
    void programThatServesAStoreCarriesNothingOfTheCourse() throws IOException {
        assertThat(classes()).noneMatch(name -> name.matches("kvstore/(course|bench|lab|site|build)/.+"));
    }

    @Test
    void servicesAreOursAlone() throws IOException {
        try (ZipFile jar = new ZipFile(JAR.toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName).filter(name -> name.matches("META-INF/services/.+")))
                    .allMatch(name -> name.matches("META-INF/services/(kvstore|kvjar)\\..+"));
        }
    }

    @Test
    void portsAreServedByThePinnedNetty() throws IOException {
        String pinned = Files.readString(KvProcess.launcher().resolveSibling("versions.xml"))
                .replaceFirst("(?s).*<netty.version>([^<]+)<.*", "$1");

        assertThat(text("META-INF/kvjar/io.netty.versions.properties")).contains(".version=" + pinned);
        assertThat(classes())
                .contains("kvjar/io/grpc/netty/shaded/io/netty/handler/codec/http2/Http2FrameCodec.class")
                .as("classes that only gRPC's own copy of Netty has")
                .noneMatch(name -> name.contains("/netty/channel/epoll/"));
    }

    @Test
    void noticesCoverDirectAndShadedLibraries() throws IOException {
        assertThat(text("META-INF/THIRD-PARTY-NOTICES.txt"))
                .contains("Legion of the Bouncy Castle", "Copyright 2008 Google", "Luben Karavelov", "Amazon.com, Inc")
                .contains("Tatu Saloranta", "Werner Randelshofer", "Raffaello Giulietti")
                .containsPattern("protobuf-java:[0-9.]+, in org.apache.ratis:ratis-thirdparty-misc");
    }

    private static String text(String name) throws IOException {
        try (ZipFile jar = new ZipFile(JAR.toFile())) {
            return new String(jar.getInputStream(jar.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static List<String> classes() throws IOException {
        try (ZipFile jar = new ZipFile(JAR.toFile())) {
            return jar.stream()
                    .filter(entry -> !entry.isDirectory())
                    .map(ZipEntry::getName)
                    .filter(name -> !name.startsWith("META-INF/"))
                    .toList();
        }
    }
}
