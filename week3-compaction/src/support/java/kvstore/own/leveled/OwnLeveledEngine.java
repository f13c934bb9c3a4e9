package kvstore.own.leveled;

import kvstore.simple.adapter.OwnEngine;

/** Runs {@link OwnLeveled} in {@code kv}, the servers and the export. */
public final class OwnLeveledEngine extends OwnEngine {
    public OwnLeveledEngine() {
        super("own-leveled", "Your Own Compacting Tree", 3, OwnLeveled::create);
    }
}
