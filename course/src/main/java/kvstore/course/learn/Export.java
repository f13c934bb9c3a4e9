package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.StorageEngine;
import kvstore.bench.process.ScratchDirectory;
import kvstore.cli.command.Engines;
import kvstore.cli.terminal.Failures;
import kvstore.course.standalone.StartShell;
import kvstore.io.RealDisk;
import kvstore.simple.adapter.StoreFactory;
import kvstore.simple.launch.ClusterMain;
import kvstore.simple.launch.GroupMain;
import kvstore.simple.leveled.SimpleLeveledFactory;
import kvstore.simple.lsm.SimpleLsmFactory;
import kvstore.simple.map.SimpleMapFactory;
import kvstore.simple.operations.PasswordFile;
import kvstore.simple.replication.ReplicaMain;
import kvstore.simple.server.ServerMain;
import kvstore.simple.sharding.RouterMain;
import kvstore.simple.store.SingleGroupMain;
import kvstore.simple.store.SingleServerMain;
import kvstore.simple.store.StoreMain;

/** Writes the student's main path as one Maven project that does not depend on the repository. */
public final class Export {
    private final Path root;
    private final List<ExportedWeek> weeks;

    /** The components that the student has written from an empty file, and that have passed, in the order of their weeks. */
    private final List<OwnDesign> designs;

    private Export(Path root, List<ExportedWeek> weeks, List<OwnDesign> designs) {
        this.root = root;
        this.weeks = weeks;
        this.designs = designs;
    }

    /**
     * Exports the working copies in {@code parent} to a new or empty directory. Returns the lines to print.
     *
     * @param notes receives compiler errors, and notes on updated or omitted files
     */
    public static List<String> write(Path root, Path parent, Path directory, Consumer<String> notes)
            throws IOException {
        if (Files.exists(directory)
                && !(Files.isDirectory(directory)
                        && RealDisk.instance().list(directory).isEmpty())) {
            throw new IOException(directory + " is not an empty directory, and nothing is overwritten; name a new one");
        }
        List<ExportedWeek> started = ExportedWeek.startedIn(parent, root, notes);
        List<OwnDesign> designs =
                started.stream().flatMap(week -> week.code().design().stream()).toList();
        List<ExportedWeek> weeks = ExportedWeek.among(started, notes);
        List<Week> exported = Stream.concat(
                        weeks.stream().map(ExportedWeek::week), designs.stream().map(OwnDesign::week))
                .distinct()
                .sorted()
                .toList();
        if (exported.isEmpty()) {
            throw new IOException("there is no working copy of weeks 1 to 10 in " + parent
                    + "; begin with 'kv learn start week1', or name their directory with --from");
        }
        for (Week week : exported) {
            if (directory
                    .toFile()
                    .getCanonicalFile()
                    .toPath()
                    .startsWith(parent.resolve(week.toString()).toRealPath())) {
                throw new IllegalArgumentException(
                        directory + " is inside your copy of " + week + "; name a directory outside it");
            }
        }
        Export export = new Export(root, weeks, designs);
        Map<String, byte[]> files = export.files(notes);
        try {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                Path path = directory.resolve(file.getKey());
                Files.createDirectories(path.toAbsolutePath().getParent());
                Files.write(path, file.getValue(), StandardOpenOption.CREATE_NEW);
            }
        } catch (IOException e) {
            throw new IOException(
                    "the export is incomplete (" + Failures.message(e) + "); delete " + directory + ", and try again",
                    e);
        }
        List<String> lines = new ArrayList<>(List.of(
                "Exported " + names(exported.stream()) + " to " + directory + ", in " + files.size() + " files."));
        lines.addAll(WhoseCode.lines(export.asExported(ExportedWeek.running(started))));
        String unfinished = names(weeks.stream()
                .filter(week -> !week.blockedTests(weeks).isEmpty())
                .map(ExportedWeek::week));
        if (!unfinished.isEmpty()) {
            lines.add("Tests of " + unfinished + " need unfinished exercises, and are excluded in pom.xml.");
        }
        lines.add("It starts " + export.program() + ".");
        if (export.latest() == Week.WEEK10 && !export.finished().contains(Week.WEEK9)) {
            lines.add("Week 10's final program, with a router and three Raft groups, needs your finished week9.");
        }
        lines.addAll(List.of("In that directory:", "  mvn verify", "  java -jar target/store.jar"));
        if (weeks.stream().anyMatch(week -> week.week() == Week.WEEK10 && week.isWritten())) {
            lines.add("The first start needs a password in the environment variable " + PasswordFile.VARIABLE + ".");
        }
        return lines;
    }

    /** Corrects the decisions for a week 8 that was left out, and for a shell on week 1, which needs no compaction. */
    private List<WhoseCode> asExported(List<WhoseCode> running) {
        return running.stream()
                .map(code ->
                        !finished().contains(code.week()) && code.isStudents() ? WhoseCode.ours(code.week()) : code)
                .map(code -> latest() == Week.WEEK1 ? code.asNamed() : code)
                .toList();
    }

    private static String names(Stream<Week> weeks) {
        return weeks.map(Week::toString).collect(Collectors.joining(", "));
    }

    private Map<String, byte[]> files(Consumer<String> notes) throws IOException {
        Week latest = latest();
        Class<?> main = switch (latest) {
            case WEEK1, WEEK2, WEEK3 -> StartShell.class;
            case WEEK4, WEEK5, WEEK6 -> ServerMain.class;
            case WEEK10 -> finishedService();
            default -> entryPointOf(latest);
        };
        Week storage = storageWeek(latest);
        Optional<OwnDesign> engine =
                designs.stream().filter(design -> design.week() == storage).findFirst();
        List<String> ownEngines = designs.stream()
                .filter(design -> design.week().hasEngine())
                .map(OwnDesign::provider)
                .toList();
        // The first engine creates new stores. The others open those that they have created.
        Map<String, Set<String>> services = new HashMap<>();
        if (main == StartShell.class) {
            Set<String> engines = new LinkedHashSet<>();
            engine.ifPresent(own -> engines.add(own.provider()));
            engines.add(entryPointOf(storage).getName());
            engines.addAll(ownEngines);
            services.put(StoreFactory.class.getName(), engines);
        }
        List<String> entryPoints = new ArrayList<>(List.of(main.getName()));
        // Only servers need the full storage API, which is several times the size of a simple engine.
        if (main != StartShell.class
                || weeks.stream().anyMatch(week -> !week.week().hasEngine())) {
            Set<String> engines = new LinkedHashSet<>();
            engines.add(engine.map(OwnDesign::provider).orElse(engineOf(storage).getName()));
            engines.addAll(ownEngines);
            services.put(StorageEngine.class.getName(), engines);
            weeks.stream()
                    .map(ExportedWeek::week)
                    .filter(Week.withEngines()::contains)
                    .forEach(week -> entryPoints.add(engineOf(week).getName()));
        }
        designs.stream()
                .filter(design -> design.week().hasNodes())
                .forEach(node -> node.task().provides().forEach((service, own) -> services.put(service, Set.of(own))));
        services.values().forEach(entryPoints::addAll);
        weeks.forEach(week -> entryPoints.add(entryPointOf(week.week()).getName()));
        if (main == StoreMain.class) {
            entryPoints.remove(ClusterMain.class.getName()); // it would serve the same directory without the password
        }
        try (ScratchDirectory scratch = Compilation.scratch()) {
            ExportSources sources = new ExportSources(root, scratch.path(), notes);
            Map<String, byte[]> files = new TreeMap<>();
            for (Map.Entry<String, Path> file :
                    sources.select(weeks, designs, entryPoints).entrySet()) {
                files.put(file.getKey(), Files.readAllBytes(file.getValue()));
            }
            String code = files.values().stream()
                    .map(bytes -> new String(bytes, UTF_8))
                    .collect(Collectors.joining());

            Set<String> blocked = new TreeSet<>();
            weeks.forEach(week -> week.blockedTests(weeks).forEach(test -> blocked.add(ExportSources.fileOf(test))));
            for (OwnDesign design : designs) {
                for (Task stage : design.newStages()) {
                    stage.tests().forEach(test -> blocked.add(ExportSources.fileOf(test)));
                    notes.accept(
                            "Note: " + stage.name() + " has not passed yet, so its tests are excluded in pom.xml.");
                }
            }
            String pom = ExportProject.pom(root, code, main, blocked);
            if (pom.contains("protobuf-maven-plugin")) {
                files.put(
                        ExportProject.PROTO,
                        Files.readAllBytes(root.resolve(Origins.PROTOCOL).resolve(ExportProject.PROTO)));
            }
            files.put("pom.xml", pom.getBytes(UTF_8));
            String readme = ExportProject.readme(
                    weeks,
                    designs,
                    sources,
                    main,
                    engine.map(ExportProject::describe).orElse(WeekFile.text("export/" + storage + ".template")),
                    !blocked.isEmpty());
            files.put("README.md", readme.getBytes(UTF_8));
            files.put(".gitignore", "/target/\n/data/\n/data-backups/\n".getBytes(UTF_8));
            services.forEach((service, providers) -> files.put(
                    "src/main/resources/META-INF/services/" + service,
                    (String.join("\n", providers) + "\n").getBytes(UTF_8)));
            return files;
        }
    }

    /** Returns week 10's service on the largest store that the student has finished. */
    private Class<?> finishedService() {
        List<Week> finished = finished();
        if (finished.contains(Week.WEEK9)) {
            return StoreMain.class;
        }
        return finished.stream().anyMatch(Week::hasNodes) ? SingleGroupMain.class : SingleServerMain.class;
    }

    /** Returns the weeks that the store can use. A passed design counts as its week. */
    private List<Week> finished() {
        return Stream.concat(
                        weeks.stream().filter(ExportedWeek::isWritten).map(ExportedWeek::week),
                        designs.stream().map(OwnDesign::week))
                .toList();
    }

    private Week latest() {
        return finished().stream().max(Comparator.naturalOrder()).orElse(Week.WEEK1);
    }

    /** Says what the exported jar starts. */
    private String program() {
        return switch (latest()) {
            case WEEK1, WEEK2, WEEK3 -> "a shell on your engine";
            case WEEK10 ->
                serverOf(finished().stream()
                                .filter(week -> week != Week.WEEK10)
                                .max(Comparator.naturalOrder())
                                .orElse(Week.WEEK4))
                        + ", with a password, metrics and backups";
            default -> serverOf(latest());
        };
    }

    private static String serverOf(Week week) {
        return switch (week) {
            case WEEK9 -> "a router and three Raft groups";
            case WEEK7, WEEK8 -> "three Raft nodes";
            default -> "a Redis server";
        };
    }

    /** Returns the week whose engine creates new stores. An own tree that cannot compact yields to one that can. */
    private Week storageWeek(Week latest) {
        boolean yields = designs.stream().anyMatch(design -> design.week() == Week.WEEK2);
        return !latest.hasEngine() || yields ? Week.WEEK3 : latest;
    }

    private static Class<?> engineOf(Week week) {
        return Engines.simple().get(Week.withEngines().indexOf(week)).getClass();
    }

    /** Returns the class that runs a week's code, which is exported even if the week is unfinished. */
    private static Class<?> entryPointOf(Week week) {
        return switch (week) {
            case WEEK1 -> SimpleMapFactory.class;
            case WEEK2 -> SimpleLsmFactory.class;
            case WEEK3 -> SimpleLeveledFactory.class;
            case WEEK4 -> ServerMain.class;
            case WEEK5 -> RouterMain.class;
            case WEEK6 -> ReplicaMain.class;
            case WEEK7, WEEK8 -> GroupMain.class;
            case WEEK10 -> SingleServerMain.class;
            default -> ClusterMain.class;
        };
    }
}
