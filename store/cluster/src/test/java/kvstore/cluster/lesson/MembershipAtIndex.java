package kvstore.cluster.lesson;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.Stream;
import kvstore.consensus.Configuration;
import kvstore.consensus.Peer;
import kvstore.raft.Command;
import kvstore.raft.Entry;
import kvstore.raft.Members;
import kvstore.raft.Request;

/**
 * Group membership as of a log entry. The course's Raft log holds only voter names, so a change starts with an entry
 * that also announces addresses and learners. These take effect at the entry that ends the joint phase.
 *
 * <p><b>Format.</b> Four lines: the current voters and learners, then the announced ones. Tabs separate the peers'
 * fields.
 */
record MembershipAtIndex(Configuration current, Configuration announced) {
    private static final Request ANNOUNCEMENT = new Request("members", 0);

    /** The command that begins a change. */
    Command announce(Configuration wanted) {
        return new Command(ANNOUNCEMENT, new MembershipAtIndex(current, wanted).encode());
    }

    static boolean isAnnouncement(Command command) {
        return command.request().equals(ANNOUNCEMENT);
    }

    MembershipAtIndex after(Entry entry) {
        Command command = entry.command();
        Members members = entry.members();
        if (command != null && isAnnouncement(command)) {
            return decode(command.change());
        }
        return members == null || members.isJoint() ? this : new MembershipAtIndex(announced, announced);
    }

    static Stream<Peer> all(Configuration configuration) {
        return Stream.concat(configuration.voters().stream(), configuration.learners().stream());
    }

    byte[] encode() {
        return Stream.of(current.voters(), current.learners(), announced.voters(), announced.learners())
                .map(peers -> peers.stream()
                        .flatMap(peer -> Stream.of(peer.id(), peer.address(), peer.clientAddress()))
                        .collect(joining("\t", "", "\n")))
                .collect(joining())
                .getBytes(UTF_8);
    }

    static MembershipAtIndex decode(byte[] bytes) {
        List<List<Peer>> lines =
                new String(bytes, UTF_8).lines().map(MembershipAtIndex::peers).toList();
        return new MembershipAtIndex(
                new Configuration(lines.get(0), lines.get(1)), new Configuration(lines.get(2), lines.get(3)));
    }

    private static List<Peer> peers(String line) {
        String[] fields = line.split("\t", -1);
        return Stream.iterate(0, i -> i + 2 < fields.length, i -> i + 3)
                .map(i -> new Peer(fields[i], fields[i + 1], fields[i + 2]))
                .toList();
    }
}
