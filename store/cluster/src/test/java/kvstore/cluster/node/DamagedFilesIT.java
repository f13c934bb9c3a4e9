package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.cluster.v1.GroupStatus.Role;
import kvstore.corruption.FileDamage;
import kvstore.corruption.NodeFile;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Corrupts each kind of file in each way, on a leader and on a follower. The cases share a cluster until one fails. */
@LongTest
class DamagedFilesIT {
    /** Without one of these files, a member does not know what it has acknowledged. */
    private static final Set<NodeFile> IRREPLACEABLE =
            EnumSet.of(NodeFile.CLOSED_SEGMENT, NodeFile.OPEN_SEGMENT, NodeFile.WATERMARK);

    @TempDir
    private Path directory;

    private @Nullable DamagedCluster shared;

    /** @param kinds one kind of file, or a file and all its copies */
    private record Case(boolean sharded, List<NodeFile> kinds, FileDamage how, Role role) {
        boolean mayNeedReplacement() {
            return !sharded && (kinds.size() > 1 || IRREPLACEABLE.contains(kinds.get(0)));
        }

        @Override
        public String toString() {
            return (sharded ? "shard " : "unsharded ") + kinds + " " + how + " " + role;
        }
    }

    @TestFactory
    @DisplayName("P17, P20: a node with a corrupt file is repaired, or names the file and advises its replacement")
    Stream<DynamicTest> unshardedNodeIsRepairedOrAdvisesReplacement() {
        return cases(false, EnumSet.complementOf(EnumSet.of(NodeFile.OUTPUT)));
    }

    @TestFactory
    @DisplayName("P17, P20: a shard replica with a corrupt file is repaired without an operator")
    Stream<DynamicTest> shardReplicaIsRepairedWithoutAnOperator() {
        // The other files are repaired from local copies, exactly as in an unsharded cluster.
        Set<NodeFile> kinds =
                EnumSet.of(NodeFile.TABLE, NodeFile.MANIFEST, NodeFile.OTHER_STORE_FILE, NodeFile.IDENTITY);
        kinds.addAll(IRREPLACEABLE);
        return cases(true, kinds);
    }

    private Stream<DynamicTest> cases(boolean sharded, Set<NodeFile> single) {
        List<List<NodeFile>> targets = new ArrayList<>();
        single.forEach(kind -> targets.add(List.of(kind)));
        targets.add(List.of(NodeFile.VOTE, NodeFile.VOTE_COPY));
        targets.add(List.of(NodeFile.MEMBERS, NodeFile.MEMBERS_COPY, NodeFile.MEMBERS_SECOND_COPY));
        Pattern selected = Pattern.compile(Setting.DAMAGE.text().orElse(""));
        return targets.stream()
                .flatMap(kinds -> Stream.of(FileDamage.values())
                        .flatMap(how ->
                                Stream.of(Role.LEADER, Role.FOLLOWER).map(role -> new Case(sharded, kinds, how, role))))
                .filter(each -> selected.matcher(each.toString()).find())
                .map(each -> dynamicTest(each.toString(), () -> run(each)));
    }

    @SuppressWarnings("try") // the resource only closes the cluster
    private void run(Case damage) throws Exception {
        try {
            if (shared == null) {
                shared = new DamagedCluster(Files.createTempDirectory(directory, "cluster"), damage.sharded());
                shared.start();
            }
            check(damage, shared);
        } catch (Exception | AssertionError e) {
            System.out.println(damage + " fails: " + e);
            try (AutoCloseable _ = this::closeCluster) {
                throw new AssertionError(damage + ": " + e, e);
            }
        }
    }

    private static void check(Case damage, DamagedCluster cluster) throws Exception {
        Random random = new Random(Setting.seed() + damage.toString().hashCode());
        String node = cluster.crashWith(damage.role(), damage.kinds().get(0));
        List<Path> files = corrupt(damage, cluster, node, random);

        Optional<String> refusal = cluster.restart(node);

        System.out.println(damage + ": " + refusal.orElse("the node starts"));
        if (refusal.isPresent()) {
            assertThat(damage.mayNeedReplacement()).as(refusal.get()).isTrue();
            assertThat(refusal.get()).contains("replace").containsAnyOf(namesOf(files, damage));
            cluster.replace(node);
        }
        requireIntact(cluster);

        if (damage.kinds().contains(NodeFile.TABLE)) { // unlike the other files, tables are also read after startup
            String running = cluster.nodeWith(damage.role());
            var _ = corrupt(damage, cluster, running, random);
            requireIntact(cluster);
        }
    }

    private static void requireIntact(DamagedCluster cluster) throws Exception {
        cluster.requireAcknowledgedValues();
        cluster.requireEqualReplicas();
    }

    /** A node cannot know the name of a deleted segment, so it names the log's directory. */
    private static String[] namesOf(List<Path> files, Case damage) {
        return files.stream()
                .map(file -> damage.how() == FileDamage.DELETE
                                && file.getFileName().toString().startsWith("log_")
                        ? file.resolveSibling("")
                        : file)
                .map(Path::toString)
                .toArray(String[]::new);
    }

    /** Corrupts the largest table, the newest closed segment, or all files of any other kind. */
    private static List<Path> corrupt(Case damage, DamagedCluster cluster, String node, Random random)
            throws IOException {
        List<Path> files = new ArrayList<>();
        for (NodeFile kind : damage.kinds()) {
            List<Path> all = cluster.files(node, kind);
            assertThat(all).as("%s files of %s", kind, node).isNotEmpty();
            switch (kind) {
                case TABLE ->
                    files.add(Collections.max(
                            all, Comparator.comparingLong(file -> file.toFile().length())));
                case CLOSED_SEGMENT ->
                    files.add(Collections.max(
                            all, Comparator.comparingLong(file -> file.toFile().lastModified())));
                default -> files.addAll(all);
            }
        }
        for (Path file : files) {
            damage.how().applyTo(file, random).ifPresent(System.out::println);
        }
        return files;
    }

    @AfterEach
    void closeCluster() throws IOException {
        DamagedCluster cluster = shared;
        shared = null;
        if (cluster != null) {
            cluster.close();
        }
    }
}
