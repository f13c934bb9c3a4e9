package kvstore.cli.server;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import kvstore.cli.CommandSet;
import kvstore.cli.command.CommandContext;
import kvstore.cli.backup.BackupCommand;
import kvstore.cli.backup.RestoreCommand;
import kvstore.cli.cluster.admin.ClusterCommand;
import kvstore.cli.doctor.DoctorCommand;
import kvstore.cli.etcd.EtcdCommand;
import kvstore.cli.inspect.InspectCommand;
import kvstore.cli.node.NodeCommand;
import kvstore.cli.replication.FollowCommand;
import kvstore.cli.replication.PromoteCommand;
import kvstore.cli.security.CertsCommand;
import kvstore.cli.security.UsersCommand;
import kvstore.cli.service.ServiceCommand;
import kvstore.cli.shards.ShardsCommand;

/** Registers the commands that run, examine and administer servers and clusters. */
public final class AdminCommands implements CommandSet {
    @Override
    public Map<String, Supplier<Object>> commands(CommandContext context) {
        Map<String, Supplier<Object>> commands = new HashMap<>();
        commands.put("backup", () -> BackupCommand.with(context));
        commands.put("restore", () -> new RestoreCommand(context));
        commands.put("cluster", () -> ClusterCommand.with(context));
        commands.put("doctor", () -> new DoctorCommand(context));
        commands.put("etcd", () -> EtcdCommand.with(context));
        commands.put("inspect", () -> new InspectCommand(context));
        commands.put("node", () -> new NodeCommand(context));
        commands.put("follow", () -> new FollowCommand(context));
        commands.put("promote", () -> new PromoteCommand(context));
        commands.put("certs", () -> CertsCommand.with(context));
        commands.put("users", () -> UsersCommand.with(context));
        commands.put("serve", () -> new ServeCommand(context));
        commands.put("service", () -> ServiceCommand.with(context));
        commands.put("shards", () -> ShardsCommand.with(context));
        return commands;
    }
}
