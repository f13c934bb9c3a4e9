package kvstore.integration;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.GeneralCodingRules.ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_THROW_GENERIC_EXCEPTIONS;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.FileReader;
import java.io.FileWriter;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import kvstore.cluster.peers.Neighbours;
import kvstore.net.StoreService;
import kvstore.repeat.LongTest;

/** Enforces the dependency rules between packages. */
@AnalyzeClasses(
        packages = "kvstore",
        importOptions = {ImportOption.DoNotIncludeTests.class, LayersIT.WithoutMessages.class})
@LongTest
@ArchTag("long") // the ArchUnit engine ignores Jupiter's tags
class LayersIT {
    /**
     * Excludes the generated messages, which depend on no project code and are larger than all other classes together.
     */
    static final class WithoutMessages implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("/v1/") && !location.contains("/v3/");
        }
    }

    private static final Set<String> FILE_CLASSES = Set.of(
            Files.class.getName(),
            FileChannel.class.getName(),
            "java.io.File",
            FileInputStream.class.getName(),
            FileOutputStream.class.getName(),
            FileReader.class.getName(),
            FileWriter.class.getName(),
            FileDescriptor.class.getName(),
            RandomAccessFile.class.getName());

    private static final DescribedPredicate<JavaClass> TOUCHES_FILES =
            describe("a class that touches files", type -> FILE_CLASSES.contains(type.getName()));

    @ArchTest
    static final ArchRule arrowsPointDown = layeredArchitecture()
            .consideringOnlyDependenciesInAnyPackage("kvstore..")
            .optionalLayer("course")
            .definedBy("kvstore.course..")
            .optionalLayer("cli")
            .definedBy("kvstore.cli..", "kvstore.admin..")
            .optionalLayer("benchmarks")
            .definedBy("kvstore.bench..")
            .optionalLayer("lab")
            .definedBy("kvstore.lab..")
            .optionalLayer("site")
            .definedBy("kvstore.site..")
            .optionalLayer("etcd")
            .definedBy("kvstore.etcd..")
            .optionalLayer("production")
            .definedBy("kvstore.production..")
            .optionalLayer("cluster")
            .definedBy("kvstore.cluster..")
            .optionalLayer("around raft")
            .definedBy("kvstore.raft.store..", "kvstore.raft.sim..", "kvstore.debug.raft", "kvstore.own.raft")
            .optionalLayer("raft trace")
            .definedBy("kvstore.raft.trace")
            .optionalLayer("raft")
            .definedBy("kvstore.raft")
            .optionalLayer("consensus")
            .definedBy("kvstore.consensus..")
            .optionalLayer("replication")
            .definedBy("kvstore.replication..")
            .optionalLayer("sharded")
            .definedBy("kvstore.sharded..")
            .optionalLayer("hashing")
            .definedBy("kvstore.hashing..")
            .optionalLayer("net")
            .definedBy("kvstore.net..")
            .optionalLayer("leveled")
            .definedBy("kvstore.leveled..")
            .optionalLayer("lsm")
            .definedBy("kvstore.lsm..")
            .optionalLayer("simulate")
            .definedBy("kvstore.simulate..")
            .optionalLayer("compaction")
            .definedBy("kvstore.compaction..")
            .optionalLayer("tables")
            .definedBy(
                    "kvstore.memtable..",
                    "kvstore.sstable..",
                    "kvstore.table..",
                    "kvstore.filter..",
                    "kvstore.compress..")
            .optionalLayer("sorted")
            .definedBy("kvstore.sorted..")
            .optionalLayer("simple")
            .definedBy(
                    "kvstore.simple..",
                    "kvstore.own.map",
                    "kvstore.own.lsm",
                    "kvstore.own.leveled",
                    "kvstore.naive.tables")
            .optionalLayer("map")
            .definedBy("kvstore.map..")
            .optionalLayer("wal")
            .definedBy("kvstore.wal..")
            .optionalLayer("serializable")
            .definedBy("kvstore.serializable..", "kvstore.optimistic..", "kvstore.twophase..")
            .layer("view")
            .definedBy("kvstore.view..")
            .layer("txn")
            .definedBy("kvstore.txn..")
            .layer("directory")
            .definedBy("kvstore.directory..", "kvstore.memory..", "kvstore.files..", "kvstore.clock..")
            .layer("fields")
            .definedBy("kvstore.fields..")
            .layer("api")
            .definedBy("kvstore", "kvstore.explain", "kvstore.watch", "kvstore.internal")
            .layer("linearizable")
            .definedBy("kvstore.linearizable..")
            .layer("io")
            .definedBy("kvstore.io..", "kvstore.base..")
            .layer("codec")
            .definedBy("kvstore.codec..")
            // The teaching gRPC service implements the generated protocol, and uses nothing else of "net".
            .ignoreDependency(resideInAPackage("kvstore.simple.server"), resideInAPackage("kvstore.net.v1"))
            // The Raft server of week 8 connects the teaching server to the Raft node.
            .ignoreDependency(
                    resideInAPackage("kvstore.simple.raft"), resideInAnyPackage("kvstore.raft", "kvstore.raft.store"))
            // The weeks' programs report the status of that node.
            .ignoreDependency(
                    name("kvstore.simple.launch.NodeStatus"), resideInAnyPackage("kvstore.raft", "kvstore.raft.store"))
            // A recovery compares the positions that stopped nodes report.
            .ignoreDependency(resideInAPackage("kvstore.production.recovery"), name("kvstore.consensus.LogPosition"))
            .whereLayer("course")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("cli")
            .mayOnlyBeAccessedByLayers("course")
            .whereLayer("benchmarks")
            .mayOnlyBeAccessedByLayers("course")
            .whereLayer("benchmarks")
            .mayOnlyAccessLayers("api", "io", "codec", "directory")
            .whereLayer("lab")
            .mayOnlyBeAccessedByLayers("course")
            .whereLayer("lab")
            .mayOnlyAccessLayers("replication", "raft trace", "linearizable", "serializable", "api", "io", "directory")
            .whereLayer("site")
            .mayOnlyBeAccessedByLayers("course")
            .whereLayer("site")
            .mayOnlyAccessLayers("io")
            .whereLayer("etcd")
            .mayOnlyBeAccessedByLayers("cli", "course")
            .whereLayer("etcd")
            .mayOnlyAccessLayers("production", "cluster", "net", "api", "io", "codec")
            .whereLayer("production")
            .mayOnlyBeAccessedByLayers("etcd", "cli", "course")
            .whereLayer("production")
            .mayOnlyAccessLayers("cluster", "net", "tables", "api", "directory", "io")
            .whereLayer("cluster")
            .mayOnlyBeAccessedByLayers("production", "etcd", "cli", "course")
            .whereLayer("cluster")
            .mayOnlyAccessLayers("consensus", "sharded", "hashing", "net", "tables", "api", "directory", "io", "codec")
            .whereLayer("around raft")
            .mayOnlyBeAccessedByLayers("course")
            .whereLayer("around raft")
            .mayOnlyAccessLayers("raft", "raft trace", "map", "linearizable", "api", "io", "codec")
            .whereLayer("raft trace")
            .mayOnlyBeAccessedByLayers("around raft", "lab", "course")
            .whereLayer("raft trace")
            .mayNotAccessAnyLayer()
            .whereLayer("raft")
            .mayOnlyBeAccessedByLayers("around raft", "course")
            .whereLayer("raft")
            .mayNotAccessAnyLayer()
            .whereLayer("consensus")
            .mayOnlyBeAccessedByLayers("cluster")
            .whereLayer("consensus")
            .mayNotAccessAnyLayer()
            .whereLayer("replication")
            .mayOnlyBeAccessedByLayers("lab", "cli", "course")
            .whereLayer("replication")
            .mayOnlyAccessLayers("net", "wal", "txn", "api", "directory", "io", "codec")
            .whereLayer("sharded")
            .mayOnlyBeAccessedByLayers("cluster", "cli", "course")
            .whereLayer("sharded")
            .mayOnlyAccessLayers("hashing", "net", "api", "codec")
            .whereLayer("hashing")
            .mayOnlyBeAccessedByLayers("cluster", "sharded", "cli", "course")
            .whereLayer("hashing")
            .mayNotAccessAnyLayer()
            .whereLayer("net")
            .mayOnlyBeAccessedByLayers("replication", "cluster", "sharded", "production", "etcd", "cli", "course")
            .whereLayer("net")
            .mayOnlyAccessLayers("txn", "api", "fields", "io", "codec")
            .whereLayer("leveled")
            .mayOnlyBeAccessedByLayers("cli", "course")
            .whereLayer("lsm")
            .mayOnlyBeAccessedByLayers("leveled", "cli", "course")
            .whereLayer("simulate")
            .mayOnlyBeAccessedByLayers("course")
            .whereLayer("simulate")
            .mayOnlyAccessLayers("compaction", "api")
            .whereLayer("compaction")
            .mayOnlyBeAccessedByLayers("simulate", "leveled", "cli", "course")
            .whereLayer("compaction")
            .mayOnlyAccessLayers("sorted", "api", "codec")
            .whereLayer("tables")
            .mayOnlyBeAccessedByLayers("lsm", "leveled", "cluster", "production", "cli", "course")
            .whereLayer("sorted")
            .mayOnlyBeAccessedByLayers("tables", "compaction", "lsm", "leveled", "cli", "course")
            .whereLayer("simple")
            .mayOnlyBeAccessedByLayers("cli", "course")
            .whereLayer("simple")
            .mayOnlyAccessLayers("api", "directory", "io", "codec")
            .whereLayer("map")
            .mayOnlyBeAccessedByLayers("around raft", "cli", "course")
            .whereLayer("wal")
            .mayOnlyBeAccessedByLayers("replication", "map", "sorted", "tables", "lsm", "leveled", "cli", "course")
            .whereLayer("txn")
            .mayOnlyAccessLayers("api", "codec")
            .whereLayer("directory")
            .mayOnlyBeAccessedByLayers(
                    "simple",
                    "benchmarks",
                    "lab",
                    "replication",
                    "cluster",
                    "production",
                    "wal",
                    "map",
                    "sorted",
                    "tables",
                    "lsm",
                    "leveled",
                    "cli",
                    "course")
            .whereLayer("serializable")
            .mayOnlyBeAccessedByLayers("lab", "course")
            .whereLayer("serializable")
            .mayOnlyAccessLayers("api", "io")
            .whereLayer("view")
            .mayOnlyAccessLayers("api")
            .whereLayer("fields")
            .mayOnlyBeAccessedByLayers("directory", "wal", "tables", "net", "cli", "course")
            .whereLayer("fields")
            .mayOnlyAccessLayers("api", "io", "codec")
            .whereLayer("linearizable")
            .mayOnlyBeAccessedByLayers("lab", "around raft", "course")
            .whereLayer("linearizable")
            .mayNotAccessAnyLayer()
            .whereLayer("codec")
            .mayNotAccessAnyLayer()
            .whereLayer("io")
            .mayNotAccessAnyLayer();

    @ArchTest
    static final ArchRule packagesHaveNoCycles = slices().matching("kvstore.(**)")
            .should()
            .beFreeOfCycles()
            // kvstore.net holds both the entry points to its subpackages and
            // types that the subpackages share.
            .ignoreDependency(resideInAPackage("kvstore.net"), resideInAPackage("kvstore.net.*"))
            // The real disk uses WindowsFiles, which wraps its files.
            .ignoreDependency(resideInAPackage("kvstore.io.internal"), resideInAPackage("kvstore.io"));

    @ArchTest
    static final ArchRule addressIsNotUsedByTheClassesThatItUses = noClasses()
            .that()
            .haveNameMatching("kvstore\\.net\\.link\\.(HostResolver|PortProbe).*")
            .should()
            .dependOnClassesThat()
            .haveNameMatching("kvstore\\.net\\.(Address|link\\.Sockets)");

    @ArchTest
    static final ArchTests packageOrder = ArchTests.in(PackageOrderRules.class);

    @ArchTest
    static final ArchRule onlyTheEdgeOpensConnections = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "kvstore.net.link",
                    "kvstore.net.listen",
                    "kvstore.net.http",
                    "kvstore.ports") // the last is for tests
            .and()
            // The learner's own sockets, on loopback only.
            .resideOutsideOfPackages("kvstore.simple.server", "kvstore.simple.raft", "kvstore.simple.operations")
            .and()
            .resideOutsideOfPackage("kvstore.build..") // uses only the JDK, and is in no product
            .should()
            .callCodeUnitWhere(describe(
                    "it connects or listens",
                    call -> call.getTarget()
                            .getFullName()
                            .matches("java\\.net\\.(Server|Datagram)?Socket\\.<init>.*|.*SocketChannel\\.open\\(.*"
                                    + "|.*(Channel|Server)Builder\\.for.*|.*Bootstrap\\.<init>.*|.*HttpServer\\.create\\(.*"
                                    + "|.*HttpClient\\.new.*")))
            .because("timeouts, and who may call, are decided in one place");

    /** Collections whose iteration order differs between processes. */
    private static final Set<String> UNPREDICTABLE = Set.of(
            Thread.class.getName(),
            Random.class.getName(),
            SplittableRandom.class.getName(),
            ThreadLocalRandom.class.getName(),
            Clock.class.getName(),
            Instant.class.getName(),
            HashMap.class.getName(),
            HashSet.class.getName());

    @ArchTest
    static final ArchRule sameEventsHaveTheSameEffects = noClasses()
            .that()
            .resideInAPackage("kvstore.raft..")
            .and()
            .doNotHaveSimpleName("FailureReport") // limits the time for shrinking a run that has already failed
            .should()
            .dependOnClassesThat(describe("are unpredictable", type -> UNPREDICTABLE.contains(type.getName())))
            .orShould()
            .callMethodWhere(describe(
                    "it reads a clock, or makes a set in any order",
                    call -> call.getTarget()
                            .getFullName()
                            .matches("java\\.util\\.(Set|Map)\\.(of|copyOf|ofEntries)\\(.*"
                                    + "|java\\.lang\\.System\\.(nanoTime|currentTimeMillis)\\(.*")))
            .because("a run of the simulator is repeated by its seed, in any process");

    @ArchTest
    static final ArchRule rebuildDelayIgnoresTheWallClock = noClasses()
            .that()
            .resideInAPackage("kvstore.cluster.placement")
            .or()
            .belongToAnyOf(Neighbours.class)
            .should()
            .accessTargetWhere(
                    describe(
                            "it reads the wall clock",
                            access -> access.getTarget()
                                    .getFullName()
                                    .matches(
                                            "java\\.time\\.(Clock\\.|\\w+\\.now\\().*|.*System\\.currentTimeMillis.*|.*Moment\\.(ageNanos|nanosUntil).*")))
            .because("a clock that is set forward must not start the rebuild of a node's replicas early");

    @ArchTest
    static final ArchRule onePackageKnowsRatis = noClasses()
            .that()
            .resideOutsideOfPackage("kvstore.cluster.ratis")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.ratis..")
            .because("everything else knows the log as kvstore.consensus");

    @ArchTest
    static final ArchRule onlyNodesChooseWhoKeepsTheLog = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "kvstore.cluster.ratis", "kvstore.cluster.peers", "kvstore.cluster.hosting", "kvstore.cluster.node")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("kvstore.cluster.ratis")
            .because("the data and their rules must work on any log");

    @ArchTest
    static final ArchRule onlyTheSeamTouchesFiles = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "kvstore.io",
                    "kvstore.io.internal",
                    "kvstore.base", // scratch directories
                    "kvstore.cli..",
                    "kvstore.admin..",
                    "kvstore.build..",
                    "kvstore.course..",
                    "kvstore.bench..",
                    "kvstore.site..",
                    "kvstore.corruption", // for tests
                    "kvstore.repeat", // for tests
                    "kvstore.suite", // for tests
                    "kvstore.programs") // for tests
            .should()
            .dependOnClassesThat(TOUCHES_FILES)
            .because("all storage goes through kvstore.io.Disk, so that it can be simulated");

    @ArchTest
    static final ArchRule namesSayWhatAClassIs = noClasses()
            .that()
            .resideOutsideOfPackage("kvstore.net.v1") // generated
            .should()
            .haveNameMatching(".*(Impl|Util|Utils|Helper|Manager|Base)")
            .because("such a name says nothing");

    @ArchTest
    static final ArchRule librariesPrintNothing = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "kvstore.cli..",
                    "kvstore.admin..",
                    "kvstore.build..",
                    "kvstore.course..",
                    "kvstore.bench..",
                    "kvstore.fork",
                    "kvstore.suite",
                    "kvstore.programs",
                    "kvstore.waiting",
                    "kvstore.simple.launch", // the programs of weeks 9 and 10
                    "kvstore.simple.store")
            .and()
            .haveNameNotMatching("kvstore\\.simple\\.server\\.(ServerMain|Invocation)")
            .should(ACCESS_STANDARD_STREAMS)
            .as("libraries print nothing");

    @ArchTest
    static final ArchRule snapshotGetsFormsNoCycle = noClasses()
            .that()
            .haveSimpleName("SnapshotGets")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(StoreService.class);

    @ArchTest
    static final ArchRule exceptionsHaveTypes = NO_CLASSES_SHOULD_THROW_GENERIC_EXCEPTIONS;

    @ArchTest
    static final ArchRule enginesAreFoundByTheirService = classes()
            .that(resideInAPackage("kvstore.."))
            .and()
            .implement("kvstore.StorageEngine")
            .should()
            .haveSimpleNameEndingWith("Engine");
}
