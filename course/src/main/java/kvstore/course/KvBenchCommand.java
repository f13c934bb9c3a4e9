package kvstore.course;

import static kvstore.cli.command.FlagGroup.CACHE_SIZE;
import static kvstore.cli.command.FlagGroup.COMPACTION;
import static kvstore.cli.command.FlagGroup.COMPRESSION;
import static kvstore.cli.command.FlagGroup.DATA;
import static kvstore.cli.command.FlagGroup.DURABILITY;
import static kvstore.cli.command.FlagGroup.ENGINE;
import static kvstore.cli.command.FlagGroup.MEMTABLE_SIZE;

import java.util.Optional;
import kvstore.bench.BenchCommand;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.command.Uses.Rejected;

/** {@code kv bench}: adapts the benchmark command, whose module does not depend on {@code cli}, to the global options. */
@Uses(
        value = COMPRESSION,
        connect = Connect.NEVER,
        rejects = {
            @Rejected(flags = ENGINE, advice = "use --stores to select the stores"),
            @Rejected(flags = DATA, advice = "it creates and deletes temporary stores; --in sets their location"),
            @Rejected(flags = DURABILITY, advice = "each of its workloads has its own"),
            @Rejected(flags = MEMTABLE_SIZE, advice = "--memtable sets it in MiB, for all stores"),
            @Rejected(flags = CACHE_SIZE, advice = "--cache sets it in MiB, for all stores"),
            @Rejected(flags = COMPACTION, advice = "use compare instead")
        })
final class KvBenchCommand extends BenchCommand {
    KvBenchCommand(CommandContext context) {
        super(() -> Optional.ofNullable(context.flags().tuning.compression));
    }
}
