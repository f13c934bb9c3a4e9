package kvstore.sharded;

/** Creates the {@link Shard} for a server. */
interface Connector {
    Shard connect(Server server);
}
