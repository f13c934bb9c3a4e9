package kvstore.own.map;

import kvstore.simple.adapter.OwnEngine;

/** Runs {@link OwnMap} in {@code kv}, the servers and the export. */
public final class OwnMapEngine extends OwnEngine {
    public OwnMapEngine() {
        super("own-map", "Your Own Map", 1, (disk, directory, memtableBytes) -> OwnMap.create(disk, directory));
    }
}
