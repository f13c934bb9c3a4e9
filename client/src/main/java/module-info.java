/** The client of servers and clusters, and the recipes. Start with {@link kvstore.net.KvClient}. */
module kvstore.client {
    requires transitive kvstore.api;
    requires com.google.common;
    requires com.google.protobuf;
    requires io.grpc;
    requires io.grpc.netty.shaded;
    requires io.grpc.protobuf;
    requires io.grpc.stub;
    requires java.naming;
    requires jdk.management;
    requires org.slf4j;
    requires static org.jspecify;

    // gRPC and Guava are automatic modules, which cannot require these themselves.
    requires com.google.common.util.concurrent.internal;
    requires com.google.gson;
    requires java.logging;

    exports kvstore.cluster.recipes;
    exports kvstore.net;
    exports kvstore.net.link;
    exports kvstore.net.v1;
}
