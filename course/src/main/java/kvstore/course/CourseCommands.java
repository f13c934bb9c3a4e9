package kvstore.course;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import kvstore.cli.CommandSet;
import kvstore.cli.command.CommandContext;
import kvstore.course.compare.CompareCommand;
import kvstore.course.crashlab.CrashLabCommand;
import kvstore.course.gym.command.GymCommand;
import kvstore.course.learn.command.LearnCommand;
import kvstore.course.live.ViewCommand;
import kvstore.course.live.WatchCommand;
import kvstore.course.page.SiteCommand;
import kvstore.course.quiz.QuizCommand;
import kvstore.course.raft.command.RaftCommand;
import kvstore.course.simulate.SimulateCommand;

/** Registers the learning, visualization and benchmark commands. */
public final class CourseCommands implements CommandSet {
    @Override
    public Map<String, Supplier<Object>> commands(CommandContext context) {
        Map<String, Supplier<Object>> commands = new HashMap<>();
        commands.put("compare", () -> new CompareCommand(context));
        commands.put("bench", () -> new KvBenchCommand(context));
        commands.put("view", () -> new ViewCommand(context));
        commands.put("watch", () -> new WatchCommand(context));
        commands.put("crash-lab", () -> CrashLabCommand.with(context));
        commands.put("gym", () -> new GymCommand(context));
        commands.put("simulate", () -> SimulateCommand.with(context));
        commands.put("raft", () -> RaftCommand.with(context));
        commands.put("quiz", () -> new QuizCommand(context));
        commands.put("site", () -> new SiteCommand(context));
        commands.put("learn", () -> LearnCommand.with(context));
        return commands;
    }
}
