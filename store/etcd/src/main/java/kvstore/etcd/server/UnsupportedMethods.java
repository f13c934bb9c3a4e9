package kvstore.etcd.server;

import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import kvstore.etcd.v3.WatchGrpc;
import kvstore.etcd.v3.WatchRequest;
import kvstore.etcd.v3.WatchResponse;

/** Fails the calls of etcd's API that are not supported, with the {@code kv} command that replaces each. */
final class UnsupportedMethods {
    /** Parts of method names and gateway paths, in lower case and without separators, with their replacements. */
    private static final List<Map.Entry<String, String>> REPLACEMENTS = List.of(
            Map.entry("authenable", "authentication is enabled by starting the nodes with --certs; see 'kv certs'"),
            Map.entry("authdisable", "authentication is disabled by starting the nodes with --no-certs"),
            Map.entry("auth", "manage users and their permissions with 'kv users'"),
            Map.entry("memberadd", "add a node with 'kv cluster add' or 'kv node --join'"),
            Map.entry("memberremove", "remove a node with 'kv cluster remove'"),
            Map.entry("memberupdate", "change a node's address with 'kv node --address'"),
            Map.entry("memberpromote", "learners are promoted automatically; see 'kv cluster status'"),
            Map.entry("hash", "compare the replicas with 'kv cluster check'"),
            Map.entry("downgrade", "check whether a release can read a node's data with 'kv node --check'"),
            Map.entry("rangestream", "use Range with a limit"));

    private UnsupportedMethods() {}

    /** @param name a gRPC method name or a gateway path */
    static Status status(String name) {
        String letters = name.toLowerCase(Locale.ROOT).replace("/", "").replace("-", "");
        return Status.UNIMPLEMENTED.withDescription("etcdserver: kvstore does not support this call; "
                + REPLACEMENTS.stream()
                        .filter(replacement -> letters.contains(replacement.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse("this port serves etcd's v3 API, and 'kv --connect' needs the node's main port"));
    }

    static ServerMethodDefinition<?, ?> definition(String name) {
        // The call ends before a message is read, so any message types will do.
        MethodDescriptor<WatchRequest, WatchResponse> method = WatchGrpc.getWatchMethod().toBuilder()
                .setFullMethodName(name)
                .setSampledToLocalTracing(false)
                .build();
        return ServerMethodDefinition.create(method, (call, headers) -> Dispatcher.reject(call, status(name)));
    }
}
