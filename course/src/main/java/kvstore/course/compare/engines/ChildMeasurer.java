package kvstore.course.compare.engines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import kvstore.base.FileTree;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.process.ChildSession;
import kvstore.bench.report.Json;
import kvstore.course.compare.engines.Comparison.Preparation;
import kvstore.course.compare.engines.ComparisonResult.Run;

/** The parent's side of a {@link MeasuredProcess} and of a {@link HeapProbe}. */
final class ChildMeasurer implements Comparison.Measurer {
    static final String TMPDIR_FLAG = "-Djava.io.tmpdir=";

    private final Contender contender;
    private final LoadSettings load;
    private final Path own;
    private final Path libraries;
    private final ChildSession session;

    /** @param libraries the child's temporary directory */
    ChildMeasurer(Contender contender, LoadSettings load, Path own, Path libraries, List<String> javaOptions)
            throws IOException {
        this.contender = contender;
        this.load = load;
        this.own = own;
        this.libraries = libraries;
        Files.writeString(own.resolve(MeasuredProcess.LOAD), Json.write(load));
        List<String> flags = new ArrayList<>(javaOptions);
        flags.addAll(LiveHeap.JVM_FLAGS);
        this.session = new ChildSession(child(MeasuredProcess.class, flags));
    }

    private ChildJvm child(Class<?> main, List<String> javaOptions) {
        List<String> arguments = new ArrayList<>(List.of(own.toString()));
        arguments.addAll(contender.toArguments());
        List<String> flags = new ArrayList<>(javaOptions);
        flags.addAll(List.of(TMPDIR_FLAG + libraries, "-cp", contender.classPath()));
        Class<?> launcher = contender.launcher();
        if (launcher == null) {
            return new ChildJvm(flags, main, arguments);
        }
        arguments.addFirst(main.getName());
        return new ChildJvm(flags, launcher, arguments);
    }

    @Override
    public Preparation prepare() throws IOException {
        return request(MeasuredProcess.PREPARE, Preparation.class);
    }

    /** RocksDB's memory is outside the heap, so a small heap would not limit it. */
    @Override
    public OptionalInt storedMegabytes() throws IOException {
        if (!load.probes().contains(Probe.FILLHEAP) || !(contender.target() instanceof Target.Engine)) {
            return OptionalInt.empty();
        }
        int megabytes = HeapProbe.megabytes(child(HeapProbe.class, HeapProbe.JVM_FLAGS), load);
        FileTree.delete(own.resolve(HeapProbe.STORE)); // or the system would write its dirty pages during the runs
        return OptionalInt.of(megabytes);
    }

    @Override
    public Run run(int number) throws IOException {
        return request(Integer.toString(number), Run.class);
    }

    private <T> T request(String request, Class<T> reply) throws IOException {
        session.request(request);
        return Json.read(Files.readString(own.resolve(MeasuredProcess.REPLY)), reply);
    }

    @Override
    public void close() {
        session.close();
    }
}
