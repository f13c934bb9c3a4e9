package kvstore.cluster.node;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.hosting.HostedGroups;
import kvstore.cluster.members.CloneWatch;
import kvstore.cluster.v1.Member;
import kvstore.net.link.OpenFiles;

/** Decides when a node stops on its own, and why. Each check is called periodically, by one thread at a time. */
record StopPolicy(
        Member self,
        HostedGroups groups,
        StatusReport status,
        CloneWatch clones,
        Departure departure,
        Consumer<IOException> stop) {

    /** Stops a node whose identity is used by another running node. */
    void checkClones() {
        GroupMember member = groups.first().member();
        clones.look(member.members(), member.leader().isPresent());
        if (!clones.found().isEmpty()) {
            stop.accept(new IOException(clones.found()));
        }
    }

    /** Stops a node that has left the cluster, or whose replicas have failed. */
    void checkReplicas() throws IOException {
        String name = "node " + NodeName.of(self.getId());
        Optional<String> departed = status.isJoining() ? Optional.empty() : departure.reasonToStop();
        if (departed.isPresent()) {
            stop.accept(new IOException(name + " " + departed.get()));
        } else if (groups.haveFailed() && !departure.hasStoppedMetadata()) {
            String cause = groups.all().stream()
                    .flatMap(group -> group.member().defect().stream())
                    .findFirst()
                    .orElse(
                            OpenFiles.hasRunOut()
                                    ? "it ran out of file descriptors; raise the limit (ulimit -n, or LimitNOFILE of a service), and start it again"
                                    : "its disk failed or is full; check the disk and its free space, and start it again");
            stop.accept(new IOException(name + " has stopped, because " + cause));
        }
    }
}
