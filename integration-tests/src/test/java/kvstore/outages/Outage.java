package kvstore.outages;

import java.io.IOException;
import java.util.List;
import kvstore.admin.cluster.LocalNode;
import kvstore.nodes.NodeNetwork;
import kvstore.nodes.ProcessCluster;
import kvstore.nodes.Signals;

/** A node fault injected while clients are running. */
enum Outage {
    /** The process is killed and restarted. */
    KILLED {
        @Override
        void begin(ProcessCluster cluster, LocalNode node) throws IOException, InterruptedException {
            cluster.kill(node);
        }

        @Override
        void end(ProcessCluster cluster, LocalNode node) throws IOException, InterruptedException {
            cluster.restart(node);
        }
    },
    /** The process is paused for a while, and is unaware of that when it resumes. */
    PAUSED {
        @Override
        void begin(ProcessCluster cluster, LocalNode node) throws IOException, InterruptedException {
            Signals.pause(node);
        }

        @Override
        void end(ProcessCluster cluster, LocalNode node) throws IOException, InterruptedException {
            Signals.resume(node);
        }
    },
    /** The node is reachable by clients but not by the other nodes. */
    CUT_OFF {
        @Override
        void begin(ProcessCluster cluster, LocalNode node) throws IOException {
            for (LocalNode other : cluster.othersThan(node)) {
                cluster.network().cut(node.name(), other.name());
            }
        }

        @Override
        void end(ProcessCluster cluster, LocalNode node) throws IOException {
            for (LocalNode other : cluster.othersThan(node)) {
                cluster.network().heal(node.name(), other.name());
            }
        }
    },
    /** The node is reachable by only one of the other nodes. */
    HALF_CUT_OFF {
        @Override
        void begin(ProcessCluster cluster, LocalNode node) throws IOException {
            cluster.network().cut(node.name(), cluster.othersThan(node).get(0).name());
        }

        @Override
        void end(ProcessCluster cluster, LocalNode node) throws IOException {
            cluster.network().heal(node.name(), cluster.othersThan(node).get(0).name());
        }
    };

    /** The outages that need no {@link NodeNetwork}. */
    static final List<Outage> OF_PROCESSES = List.of(KILLED, PAUSED);

    static List<Outage> possibleIn(ProcessCluster cluster) {
        return cluster.hasNetwork() ? List.of(values()) : OF_PROCESSES;
    }

    abstract void begin(ProcessCluster cluster, LocalNode node) throws IOException, InterruptedException;

    abstract void end(ProcessCluster cluster, LocalNode node) throws IOException, InterruptedException;
}
