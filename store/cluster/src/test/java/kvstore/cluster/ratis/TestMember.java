package kvstore.cluster.ratis;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import kvstore.StoreOptions;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Peers;
import kvstore.cluster.group.StateSource;
import kvstore.cluster.group.StoreMachine;
import kvstore.cluster.group.ThreadTimer;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Member;
import kvstore.net.Address;
import kvstore.net.link.Encryption;

/**
 * The only member on its node, with its own receiver and, by default, the
 * {@linkplain TestCluster#STABLE stable timing}.
 */
record TestMember(GroupMember member, RatisMember<?, ?> log, Receiver receiver) implements Closeable {
    /** @param first the initial members; empty for a member that joins later */
    static TestMember start(
            Path directory, UUID group, Member self, List<Member> first, StoreOptions options, StateSource source)
            throws IOException {
        return start(
                directory,
                group,
                self,
                first,
                options,
                source,
                Receiver.listen(Address.parse(self.getLogAddress()), Encryption.NONE, TestCluster.STABLE));
    }

    /** @param receiver is closed together with the member */
    static TestMember start(
            Path directory,
            UUID group,
            Member self,
            List<Member> first,
            StoreOptions options,
            StateSource source,
            Receiver receiver)
            throws IOException {
        try {
            StoreMachine machine =
                    new StoreMachine(new StateDirectories(directory.resolve("data"), options.disk()), options, source);
            GroupSetup setup = new GroupSetup(group, Peers.of(self), Peers.of(first));
            RatisMember<LogEntry, GroupStore.Applied> log =
                    RatisMember.start(directory, machine.directory(), setup, options, machine, receiver);
            return new TestMember(
                    new GroupMember(group.toString(), log, machine, receiver.contacts(), new ThreadTimer()),
                    log,
                    receiver);
        } catch (IOException | RuntimeException | Error e) {
            try (receiver) {
                throw e;
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (receiver) {
            member.close();
        }
    }
}
