package kvstore.admin.etcd;

import java.io.IOException;
import kvstore.admin.cluster.ConnectedNodes;
import kvstore.cli.data.EtcdProbe;
import kvstore.net.Login;
import kvstore.production.settings.SettingsClient;

/** Finds the etcd API in a cluster's settings. */
public final class SettingsProbe implements EtcdProbe {
    @Override
    public boolean hasEtcd(String servers, Login login) throws IOException {
        return ConnectedNodes.at(servers, login).ask(node -> new SettingsClient(node).hasEtcd());
    }
}
