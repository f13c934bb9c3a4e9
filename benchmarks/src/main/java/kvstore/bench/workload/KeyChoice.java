package kvstore.bench.workload;

import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import org.apache.commons.rng.sampling.distribution.DiscreteSampler;
import org.apache.commons.rng.sampling.distribution.RejectionInversionZipfSampler;

/** The key distribution of workloads that pick keys at random. */
public enum KeyChoice {
    /** The workload's original distribution: uniform for db_bench, zipfian for YCSB. */
    USUAL,

    /** All keys are equally likely. */
    UNIFORM,

    /** The n-th key has a probability proportional to 1/n<sup>0.99</sup>, as in YCSB. */
    ZIPFIAN;

    private static final double EXPONENT = 0.99;

    /** Resolves {@link #USUAL} to the distribution of the given workload. */
    KeyChoice in(Workload workload) {
        if (this != USUAL) {
            return this;
        }
        return workload.isOfYcsb() ? ZIPFIAN : UNIFORM;
    }

    /**
     * Returns a generator of numbers from 0 to {@code bound} - 1. With a zipfian distribution, the lowest are the most
     * frequent.
     */
    IntSupplier numbers(int bound, SplittableRandom random) {
        if (this != ZIPFIAN) {
            return () -> random.nextInt(bound);
        }
        DiscreteSampler ranks = RejectionInversionZipfSampler.of(random::nextLong, bound, EXPONENT);
        return () -> ranks.sample() - 1;
    }
}
