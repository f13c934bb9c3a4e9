package kvstore.admin;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import kvstore.admin.backup.BackupCommand;
import kvstore.admin.backup.RestoreCommand;
import kvstore.admin.cluster.command.ClusterCommand;
import kvstore.admin.doctor.DoctorCommand;
import kvstore.admin.etcd.EtcdCommand;
import kvstore.admin.inspect.InspectCommand;
import kvstore.admin.node.NodeCommand;
import kvstore.admin.replication.FollowCommand;
import kvstore.admin.replication.PromoteCommand;
import kvstore.admin.security.CertsCommand;
import kvstore.admin.security.UsersCommand;
import kvstore.admin.server.ServeCommand;
import kvstore.admin.service.ServiceCommand;
import kvstore.admin.shards.ShardsCommand;
import kvstore.cli.CommandSet;
import kvstore.cli.command.CommandContext;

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
