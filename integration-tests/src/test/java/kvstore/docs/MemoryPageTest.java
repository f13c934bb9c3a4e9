package kvstore.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.base.MemoryPlan;
import kvstore.base.MemoryPlan.Share;
import kvstore.repeat.Project;
import org.junit.jupiter.api.Test;

/** {@code docs/operate/memory.md} accounts for all memory of a server. */
class MemoryPageTest {
    private static final List<MemoryPlan> PLANS = Stream.of(128L, 512L, 2048L, 8192L)
            .map(mebibytes -> MemoryPlan.ofHeap(mebibytes << 20))
            .toList();

    @Test
    void pagePrintsThePlan() throws IOException {
        assertThat(Files.readString(Project.root().resolve("docs/operate/memory.md"))
                        .replace("\r", ""))
                .contains(table(MemoryPlan::ofServer), table(MemoryPlan::ofNode), table(MemoryPlan::ofDirectMemory));
    }

    /** The two exceptions size a store within another application, which has no plan. */
    @Test
    void onlyThePlanAndTheLibrariesDefaultsReadTheSizeOfTheHeap() throws IOException {
        List<String> readers = new ArrayList<>();
        for (Path module : Project.modules()) {
            Path sources = module.resolve("src/main/java");
            if (Project.relative(module).matches("store/.*|cli(/.*)?|common|client|embedded|kafka-streams")
                    && Files.isDirectory(sources)) {
                try (Stream<Path> files = Files.walk(sources)) {
                    for (Path file : files.filter(Files::isRegularFile).toList()) {
                        if (Files.readString(file).contains(".maxMemory()")) {
                            readers.add(String.valueOf(file.getFileName()));
                        }
                    }
                }
            }
        }

        assertThat(readers).containsExactlyInAnyOrder("MemoryPlan.java", "StoreOptions.java", "StoreConfig.java");
    }

    private static String table(Function<MemoryPlan, List<Share>> part) {
        StringBuilder rows = new StringBuilder();
        for (Share share : part.apply(PLANS.getFirst())) {
            rows.append(row(
                    share.name(),
                    plan -> part.apply(plan).stream()
                            .filter(other -> other.name().equals(share.name()))));
        }
        return rows + row("**total**", plan -> part.apply(plan).stream());
    }

    private static String row(String name, Function<MemoryPlan, Stream<Share>> shares) {
        return PLANS.stream()
                .map(plan -> shares.apply(plan).mapToLong(Share::bytes).sum())
                .map(bytes -> Long.toString((bytes + (1 << 19)) >> 20))
                .collect(Collectors.joining(" | ", "| " + name + " | ", " |\n"));
    }
}
