package kvstore.own.lsm;

import kvstore.simple.adapter.OwnEngine;

/** Runs {@link OwnLsm} in {@code kv}, the servers and the export. */
public final class OwnLsmEngine extends OwnEngine {
    public OwnLsmEngine() {
        super("own-lsm", "Your Own LSM Tree", 2, OwnLsm::create);
    }
}
