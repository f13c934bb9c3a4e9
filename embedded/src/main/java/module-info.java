/** The storage engines. An application finds them with {@link kvstore.StorageEngine#named}. */
module kvstore {
    requires transitive kvstore.api;
    requires com.github.benmanes.caffeine;
    requires com.github.luben.zstd_jni;
    requires org.slf4j;
    requires static jdk.jfr;
    requires static jdk.management;
    requires static org.jspecify;
    // Optional, because jlink rejects an automatic module.
    requires static org.lz4.java;

    exports kvstore.leveled to
            kvstore.kafka;

    provides kvstore.StorageEngine with
            kvstore.map.MapEngine,
            kvstore.lsm.LsmEngine,
            kvstore.leveled.LeveledEngine;
}
