package kvstore.admin.cluster.command;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.admin.cluster.PersistentOption;
import kvstore.cli.command.DefaultPort;
import kvstore.cli.terminal.EntryCount;
import kvstore.cluster.members.BindAddress;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.v1.Member;
import kvstore.net.Address;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options and setup for the first node of a new cluster that is seeded with an earlier cluster's data. */
public final class FirstNode {
    private static final String DEFAULT_ADDRESS = "127.0.0.1:7401";

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description = "With --data: the new node's advertised address, for clients and other nodes. Default:"
                    + " 127.0.0.1:7401.")
    @Nullable
    String address;

    /** Returns the node's member record, with a newly generated id. */
    public Member member() {
        Address clients = Address.parse(address == null ? DEFAULT_ADDRESS : DefaultPort.addedTo(address));
        return Member.newBuilder()
                .setId(NodeName.newId("n1"))
                .setAddress(clients.toString())
                .setLogAddress(new Address(clients.host(), clients.port() + BindAddress.LOG_PORT_DISTANCE).toString())
                .build();
    }

    public void requireNone() {
        if (address != null) {
            throw new IllegalArgumentException(
                    "--address is for the first node of a new cluster; add --data with its directory");
        }
    }

    /** Completes the node's directory, and returns a message that explains how to start the node. */
    public String finish(RestoredNodeBuilder cluster, Path data) throws IOException {
        boolean hasEtcd = cluster.hasExtension();
        long entries = cluster.finish();
        return EntryCount.format(entries) + " in " + data + "; " + nextStep(data, hasEtcd);
    }

    /** Returns how to start the node. */
    public String nextStep(Path data, boolean hasEtcd) throws IOException {
        boolean needsTls = !Address.parse(member().getAddress()).isOnlyHere()
                || PersistentOption.CERTS.read(data).isPresent();
        return "'kv node --data " + data + (hasEtcd ? " --etcd-port 2379" : "") + (needsTls ? " --certs DIR" : "")
                + "' starts the new cluster, and other nodes can join it";
    }
}
