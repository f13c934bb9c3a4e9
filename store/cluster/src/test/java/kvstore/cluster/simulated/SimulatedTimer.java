package kvstore.cluster.simulated;

import java.util.concurrent.TimeUnit;
import kvstore.cluster.group.Timer;

/** A node's clock, whose origin differs from those of other nodes. */
final class SimulatedTimer implements Timer {
    private final Simulation simulation;
    private final long offsetNanos;
    private boolean closed;

    SimulatedTimer(Simulation simulation) {
        this.simulation = simulation;
        this.offsetNanos = simulation.draw(Integer.MAX_VALUE);
    }

    @Override
    public long nanoTime() {
        return simulation.now() + offsetNanos;
    }

    @Override
    public boolean after(long millis, Runnable work) {
        if (!closed) {
            simulation.after(TimeUnit.MILLISECONDS.toNanos(millis), () -> {
                if (!closed) {
                    work.run();
                }
            });
        }
        return !closed;
    }

    @Override
    public void close() {
        closed = true;
    }
}
