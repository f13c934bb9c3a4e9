package kvstore.cli.data;

import java.io.IOException;
import kvstore.net.Login;

/** Asks a cluster for a setting. That needs the nodes' own protocol, so the administration module provides it. */
public interface EtcdProbe {
    /** Returns whether the cluster with one of the given nodes has the etcd API. */
    boolean hasEtcd(String servers, Login login) throws IOException;
}
