package kvstore.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a reader can follow the pages in the root of the repository, in any order and without preparation. */
class WhereToTypeTest {
    /** Matches a directory in the root that a command or a program uses as a store. */
    private static final Pattern STORE = Pattern.compile(
            "(?:\\./kv[^|\n]* (?:-d|--data) |cp -r \\S+ |open\\(Path\\.of\\(\")([a-z][a-z0-9-]*)(?=[\\s\"])");

    @Test
    void noTwoPagesUseTheSameStore() throws IOException {
        Map<String, Set<String>> pagesByStore = new TreeMap<>();
        for (Page page : Documentation.pages()) {
            page.blocks().stream()
                    .filter(block ->
                            block.language().equals("console") || block.marker().startsWith("file: "))
                    .flatMap(block -> STORE.matcher(block.text()).results())
                    .forEach(store -> pagesByStore
                            .computeIfAbsent(store.group(1), _ -> new TreeSet<>())
                            .add(Documentation.name(page)));
        }

        assertThat(pagesByStore).containsKey("tour").doesNotContainKey("data");
        assertThat(pagesByStore.entrySet())
                .filteredOn(store -> store.getValue().size() > 1)
                .isEmpty();
    }

    @Test
    @LongTest
    void gitSeesEveryCopyAndNewFileButNoStore(@TempDir Path root) throws Exception {
        Files.copy(Documentation.root().resolve(".gitignore"), root.resolve(".gitignore"));

        String untracked = run(
                root,
                "git init -q && mkdir learn own tour && touch learn/Solved.java own/pom.xml notes.txt"
                        + " tour/{CLOCK,INVENTORY,LOCK,MANIFEST,STORE,sstable_0.db,wal.log,wal_1.log}"
                        + " && git ls-files --others --exclude-standard");

        assertThat(untracked).isEqualTo(".gitignore\nlearn/Solved.java\nnotes.txt\nown/pom.xml\n");
    }

    private static String run(Path directory, String command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("bash", "-c", command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        process.waitFor();
        return output;
    }
}
