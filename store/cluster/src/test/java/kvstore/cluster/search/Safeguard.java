package kvstore.cluster.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import kvstore.repeat.Project;

/** The fixes and voting workarounds of the adapter, each with the source edits that turn it off and the violation that follows. */
enum Safeguard {
    CONFIGURATION_AFTER_A_TRUNCATION(
            "older than its log.*truncating append",
            new Edit(
                    "AppendGuard",
                    "transport.configuration().afterAppend(hasConfiguration);",
                    "DemotedVoter.update(server.getDivision(server.getGroupIds().iterator().next()));")),
    CONFIGURATION_OF_A_SNAPSHOT(
            "older than its snapshot",
            new Edit(
                    "SnapshotAdmission",
                    "= configurationOf(snapshot, source.getId())",
                    "= LogProtoUtils.toLogEntryProto(announced, null, announced.getLogEntryIndex())")),
    CONFIGURATION_AFTER_A_LATE_NOTIFICATION(
            "older than its.*late notification",
            new Edit("ConfigurationGuard", ".clearLastRaftConfigurationLogEntryProto()", ""),
            new Edit("AppendGuard", "configuration.enforce();", "DemotedVoter.update(member);")),
    STALE_VOTER("no write is committed", new Edit("AppendGuard", "voter.vote(request)", "server.requestVote(request)")),
    PAUSED_ELECTIONS("has shut itself down", new Edit("DemotedVoter", "!isVoter", "false")),
    IGNORED_SHUTDOWN_ORDER("has shut itself down", new Edit("Transport", "DemotedVoter.withoutShutdown(vote)", "vote")),
    DUPLICATE_SENDERS(
            "no write is committed|lacks acknowledged writes",
            new Edit("TransportType", "DuplicateSenders.prepare(state, server.getId(), follower.getId());", "")),
    SINGLE_VOTER_STEPS(
            "disjoint quorums|leads without",
            new Edit("RatisMembership", "SingleVoterSteps.next(current, wanted)", "wanted")),
    SEND_LIMIT("no write is committed", new Edit("SendLimit", "RatisMembership.isChanging(members, log)", "false")),
    DURABLE_VOTE("has forgotten term", new Edit("RaftMetadata", "file(VOTE).write(keptVote);", "")),
    DURABLE_TERM(
            "responds to an append in term",
            new Edit("Transport", "vote().keepTerm(Math.max(leaderTerm, member.getInfo().getCurrentTerm()));", "")),
    DURABLE_ACKNOWLEDGEMENT(
            "before its fsync",
            new Edit("AppendGuard", "new Semaphore(1)", "new Semaphore(1_000)"),
            new Edit("AppendGuard", "member.getRaftLog().getFlushIndex() < reply.getMatchIndex()", "false"));

    private static final String ADAPTER = "store/cluster/src/main/java/kvstore/cluster/ratis";

    /** A pattern for the expected violation. */
    final String violation;

    @SuppressWarnings("ImmutableEnumChecker") // an immutable list
    private final List<Edit> edits;

    private record Edit(String type, String original, String replacement) {}

    Safeguard(String violation, Edit... edits) {
        this.violation = violation;
        this.edits = List.of(edits);
    }

    /** Compiles the adapter without this safeguard into an empty directory, and returns the class path that uses it. */
    String turnOff(Path directory) throws IOException {
        String classPath = System.getProperty("java.class.path");
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-encoding", "UTF-8", "-cp", classPath, "-d", directory.toString()));
        for (Edit edit : edits) {
            String name = edit.type() + ".java";
            Path copy = directory.resolve(name);
            String source = Files.readString(
                    Files.exists(copy) ? copy : Project.root().resolve(ADAPTER).resolve(name));
            assertThat(source).as(name).containsOnlyOnce(edit.original());
            arguments.add(Files.writeString(copy, source.replace(edit.original(), edit.replacement()))
                    .toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .as("the compiler's exit status")
                .isZero();
        return directory + File.pathSeparator + classPath;
    }
}
