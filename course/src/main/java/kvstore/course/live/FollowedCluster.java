package kvstore.course.live;

import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.admin.cluster.ClusterPicture;
import kvstore.admin.cluster.ConnectedNodes;
import kvstore.net.Login;

/**
 * Polls a cluster. Remembers the members' addresses, so that polling continues if the node that the user specified goes
 * down.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class FollowedCluster implements ClusterView.Source {
    private final Login login;
    private String addresses;

    /**
     * Creates the poller without connecting.
     *
     * @param addresses one or more node addresses, separated by commas
     */
    public FollowedCluster(String addresses, Login login) {
        this.addresses = addresses;
        this.login = login;
    }

    @Override
    public ClusterPicture look() throws IOException {
        ClusterPicture picture =
                ClusterPicture.of(ConnectedNodes.at(addresses, login).poll());
        // Keep the user's address first: the advertised ones may be unreachable, such as through a tunnel.
        addresses = Stream.concat(
                        Stream.of(addresses.split(",", -1)).limit(1),
                        picture.nodes().stream().map(ClusterPicture.Node::address))
                .distinct()
                .collect(Collectors.joining(","));
        return picture;
    }
}
