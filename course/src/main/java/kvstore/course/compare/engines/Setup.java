package kvstore.course.compare.engines;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import kvstore.bench.workload.ReferenceModel;
import kvstore.bench.workload.Workload;

/**
 * The conditions of one run.
 *
 * @param dataFile the file of {@link OwnData}; it exists only if the load has a source
 * @param clock times the operations, in nanoseconds
 */
record Setup(Contender contender, LoadSettings load, Path dataFile, LongSupplier clock) {
    Setup with(Contender other) {
        return new Setup(other, load, dataFile, clock);
    }

    Setup with(LoadSettings other) {
        return new Setup(contender, other, dataFile, clock);
    }

    /** Returns the model of an empty store on which these workloads will run. */
    ReferenceModel model(List<Workload> workloads) throws IOException {
        return load.from().isEmpty()
                ? new ReferenceModel(load.plan(), load.inserted(workloads))
                : new ReferenceModel(load.plan(), 0, OwnData.read(dataFile, load.entries()));
    }
}
