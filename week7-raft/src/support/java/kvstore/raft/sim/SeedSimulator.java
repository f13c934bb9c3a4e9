package kvstore.raft.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import kvstore.raft.Rule;
import kvstore.raft.sim.Replayer.Played;
import kvstore.raft.sim.Step.Deliver;
import kvstore.raft.sim.Step.Fate;
import kvstore.raft.trace.Findings;
import kvstore.raft.trace.FoundViolation;
import kvstore.raft.trace.RunTrace;
import kvstore.raft.trace.Simulator;
import kvstore.raft.trace.Variant;

/** The {@link Simulator} implementation used by commands and tests. */
public final class SeedSimulator implements Simulator {
    private static final List<Profile> PROFILES = List.of(Profile.values());

    private final AtomicLong runCount = new AtomicLong();

    /** Returns the number of seeds and variants that have been played. A watchdog thread may call it. */
    public long runCount() {
        return runCount.get();
    }

    @Override
    public List<String> profiles() {
        return PROFILES.stream()
                .map(profile -> profile.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    @Override
    public Findings search(String profile, long firstSeed, int seeds, BooleanSupplier impatient) {
        RunStats stats = RunStats.none();
        long checksum = 0;
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            Profile chosen = profile.isEmpty()
                    ? PROFILES.get((int) Long.remainderUnsigned(seed, PROFILES.size()))
                    : Profile.valueOf(profile.toUpperCase(Locale.ROOT));
            Played played = chosen.play(seed);
            runCount.incrementAndGet();
            stats.add(played.world().stats());
            checksum = RandomStream.mix(checksum + played.world().checksum());
            if (played.failure().isPresent()) {
                return shrunk(stats, checksum, seed, chosen, played, impatient);
            }
        }
        return findings(stats, checksum, Optional.empty(), Optional.empty());
    }

    private static Findings shrunk(
            RunStats stats, long checksum, long seed, Profile profile, Played played, BooleanSupplier impatient) {
        Run run = played.taken();
        Shrinker shrinker = new Shrinker(played, impatient);
        boolean done = shrinker.shrink();
        Played smallest = shrinker.smallest();
        FoundViolation found = found(
                smallest,
                seed,
                profile.name().toLowerCase(Locale.ROOT),
                run.steps().size(),
                done);
        return findings(stats, checksum, Optional.of(found), Optional.of(TraceRecorder.trace(smallest)));
    }

    private static FoundViolation found(Played played, long seed, String profile, int stepsBefore, boolean shrunk) {
        Failure failure = played.failure().orElseThrow();
        return new FoundViolation(
                failure.check().toString(),
                failure.check().sentence(),
                failure.text(),
                seed,
                profile,
                stepsBefore,
                played.taken().steps().size(),
                shrunk);
    }

    private static Findings findings(
            RunStats stats, long checksum, Optional<FoundViolation> found, Optional<RunTrace> trace) {
        return new Findings(
                stats.runs(),
                stats.steps(),
                stats.leaders(),
                stats.crashes(),
                stats.snapshots(),
                stats.changes(),
                checksum,
                Arrays.stream(Rule.values()).map(stats::decided).toList(),
                found,
                trace);
    }

    @Override
    public Findings replay(String text) {
        Played played = Shrinker.forDiagram(Replayer.play(RunText.parse(text)));
        RunStats stats = RunStats.none();
        stats.add(played.world().stats());
        int steps = played.taken().steps().size();
        Optional<FoundViolation> found = played.failure().map(failure -> found(played, 0, "", steps, false));
        return findings(stats, played.world().checksum(), found, Optional.of(TraceRecorder.trace(played)));
    }

    @Override
    public List<Variant> variants(String text) {
        Run run = Replayer.play(RunText.parse(text)).taken();
        List<Variant> variants = new ArrayList<>();
        for (int i = 0; i < run.steps().size(); i++) {
            if (run.steps().get(i) instanceof Deliver deliver && deliver.fate() == Fate.ARRIVES) {
                List<Step> without = new ArrayList<>(run.steps());
                without.remove(i);
                variants.add(variant(run, i, "lost", changed(without, i, with(deliver, Fate.LOST))));
                variants.add(variant(run, i, "late", changed(without, without.size(), deliver)));
                List<Step> twice = changed(without, i, with(deliver, Fate.TWICE));
                variants.add(variant(run, i, "twice", changed(twice, twice.size(), deliver)));
            }
        }
        return variants;
    }

    private static Deliver with(Deliver deliver, Fate fate) {
        return new Deliver(deliver.from(), deliver.to(), deliver.place(), fate, deliver.message());
    }

    private static List<Step> changed(List<Step> steps, int index, Step step) {
        List<Step> changed = new ArrayList<>(steps);
        changed.add(index, step);
        return changed;
    }

    private Variant variant(Run run, int step, String difference, List<Step> steps) {
        runCount.incrementAndGet();
        Played played = Shrinker.forDiagram(Replayer.play(new Run(run.setup(), steps)));
        String outcome = played.failure()
                .map(failure -> failure.check() + ": " + failure.text())
                .orElse("");
        return new Variant(step + 1, difference, outcome, TraceRecorder.trace(played));
    }
}
