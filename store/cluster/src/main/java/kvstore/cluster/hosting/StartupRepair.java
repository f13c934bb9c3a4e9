package kvstore.cluster.hosting;

import static kvstore.cluster.contacts.TimingOption.STARTUP_REPAIR_TIMEOUT;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.group.Peers;
import kvstore.cluster.group.StoreMachine;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.peers.NodeResources;
import kvstore.cluster.ratis.DamagedStoreException;
import kvstore.cluster.ratis.RecordedMembers;
import kvstore.cluster.ratis.StoreReplacement;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.Member;

/** Repairs a replica whose store is too corrupt to be opened, before its Raft member starts. */
public record StartupRepair(Path directory, NodeIdentity identity, StoreOptions options, NodeResources shared) {
    /** Starts the replica of the cluster's first group, without which the node cannot run. Blocks during a repair. */
    public HostedGroup openFirst() throws IOException {
        RepairDriver driver =
                new RepairDriver(identity.group().toString(), contacts().timing());
        try {
            return HostedGroup.open(directory, identity, true, options, shared, driver);
        } catch (DamagedStoreException e) {
            long first = System.nanoTime();
            driver.begin(e.corruption());
            while (!driver.attemptWhenDue(cancelled -> replaceStore(e.corruption(), List.of(), cancelled))) {
                // The other nodes may be starting too, and a read error may pass.
                boolean isHopeless = peers(List.of()).isEmpty() && !StoreIntegrity.isReadError(e.corruption());
                if (isHopeless || contacts().timing().hasElapsed(STARTUP_REPAIR_TIMEOUT, first)) {
                    throw new DamagedStoreException(e.getMessage() + "; " + driver.progress(), e.corruption());
                }
            }
            return HostedGroup.open(directory, identity, true, options, shared, driver);
        }
    }

    /**
     * The {@link RepairDriver.Remedy} for a store that cannot be opened.
     *
     * @param assigned the nodes that the placement assigns, which may have changed while the replica was stopped
     */
    boolean replaceStore(CorruptionException damage, List<Member> assigned, CompletableFuture<?> cancelled)
            throws IOException {
        if (StoreIntegrity.isReadableAgain(damage, options.disk())) {
            return false;
        }
        List<Member> peers = peers(assigned);
        RepairSources sources = RepairSources.of(identity.group().toString(), () -> peers, contacts(), options.disk());
        StateDirectories stores = new StateDirectories(directory.resolve(HostedGroup.STORE), options.disk());
        sources.tryEach(source -> {
            try (StoreMachine machine = new StoreMachine(
                    stores,
                    options,
                    (from, target, closed) -> sources.snapshots().fetch(from, target, cancelled))) {
                StoreReplacement.run(
                        directory,
                        HostedGroup.setupOf(identity),
                        machine,
                        Peers.of(source),
                        contacts(),
                        options.disk());
            } finally {
                stores.discardNext();
            }
        });
        return true;
    }

    private List<Member> peers(List<Member> assigned) throws IOException {
        List<Member> recorded = Peers.nodes(RecordedMembers.of(directory, identity.group()));
        Map<String, Member> peers = new TreeMap<>();
        Stream.concat((recorded.isEmpty() ? identity.firstMembers() : recorded).stream(), assigned.stream())
                .forEach(
                        peer -> peers.put(peer.getId(), contacts().addressBook().now(peer)));
        peers.remove(identity.self().getId());
        return List.copyOf(peers.values());
    }

    private Contacts contacts() {
        return shared.receiver().contacts();
    }
}
