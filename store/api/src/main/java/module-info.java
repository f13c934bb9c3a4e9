/** The API that the embedded store and the client share. An application requires one of those, or both. */
module kvstore.api {
    requires org.slf4j;
    requires static jdk.jfr;
    requires static org.jspecify;

    exports kvstore;
    exports kvstore.explain;
    exports kvstore.io;
    exports kvstore.view;
    exports kvstore.watch;

    // Internals, for our other modules only.
    exports kvstore.base to
            kvstore,
            kvstore.client;
    exports kvstore.codec to
            kvstore,
            kvstore.client;
    exports kvstore.internal to
            kvstore,
            kvstore.client;
    exports kvstore.clock to
            kvstore;
    exports kvstore.directory to
            kvstore;
    exports kvstore.fields to
            kvstore;
    exports kvstore.files to
            kvstore;
    exports kvstore.txn to
            kvstore;
    exports kvstore.io.internal to
            kvstore,
            kvstore.client,
            kvstore.kafka;

    uses kvstore.StorageEngine;
    uses org.slf4j.spi.SLF4JServiceProvider;
}
