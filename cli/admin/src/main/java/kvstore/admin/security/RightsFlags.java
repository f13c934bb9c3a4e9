package kvstore.admin.security;

import com.google.protobuf.ByteString;
import java.util.List;
import kvstore.cli.command.CommandContext;
import kvstore.production.users.Rights;
import picocli.CommandLine.Option;

/** The permission options of {@code kv users}. */
final class RightsFlags {
    @Option(
            names = "--read",
            paramLabel = "PREFIX",
            description = "Allow reading keys with this prefix. Can be repeated.")
    List<String> reads = List.of();

    @Option(
            names = "--write",
            paramLabel = "PREFIX",
            description = "Allow reading and writing keys with this prefix. Can be repeated.")
    List<String> writes = List.of();

    @Option(names = "--read-all", description = "Allow reading all keys.")
    boolean readAll;

    @Option(names = "--write-all", description = "Allow reading and writing all keys.")
    boolean writeAll;

    @Option(names = "--etcd-read", paramLabel = "PREFIX", description = "Like --read, for the keys of the etcd API.")
    List<String> etcdReads = List.of();

    @Option(names = "--etcd-write", paramLabel = "PREFIX", description = "Like --write, for the keys of the etcd API.")
    List<String> etcdWrites = List.of();

    @Option(names = "--etcd-read-all", description = "Allow reading all keys of the etcd API.")
    boolean etcdReadAll;

    @Option(
            names = "--etcd-write-all",
            description = "Allow reading, writing and compacting all keys of the etcd API, as Kubernetes does.")
    boolean etcdWriteAll;

    @Option(names = "--admin", description = "Allow everything, including managing nodes, users and backups.")
    boolean admin;

    Rights of(String name) {
        return new Rights(
                name,
                prefixes(reads, readAll),
                prefixes(writes, writeAll),
                admin,
                prefixes(etcdReads, etcdReadAll),
                prefixes(etcdWrites, etcdWriteAll));
    }

    private static List<ByteString> prefixes(List<String> typed, boolean all) {
        for (String prefix : typed) {
            // An empty prefix usually comes from an unset shell variable.
            if (prefix.isEmpty() || prefix.endsWith("*")) {
                throw new IllegalArgumentException("write a prefix without *, such as shop:;"
                        + " for all keys, use --read-all or --write-all: prefix=" + prefix);
            }
        }
        return all
                ? List.of(ByteString.EMPTY)
                : typed.stream()
                        .distinct()
                        .map(prefix -> ByteString.copyFrom(CommandContext.bytes(prefix)))
                        .toList();
    }
}
