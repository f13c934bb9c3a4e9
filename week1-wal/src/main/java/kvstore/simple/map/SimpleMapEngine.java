package kvstore.simple.map;

import kvstore.StoreOptions;
import kvstore.directory.DataDirectory;
import kvstore.simple.adapter.SimpleEngine;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.log.WriteAheadLog;

/** The simple engine of week 1. */
public final class SimpleMapEngine extends SimpleEngine {
    public SimpleMapEngine() {
        super("simple-map", "Teaching Map", 1);
    }

    @Override
    protected SimpleStore newStore(DataDirectory directory, WriteAheadLog log, StoreOptions options) {
        return new SimpleMap(log);
    }
}
