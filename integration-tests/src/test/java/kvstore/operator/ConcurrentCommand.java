package kvstore.operator;

import java.io.IOException;
import java.util.concurrent.Future;

/** A {@code kv cluster} command that runs in a process of its own, while the session runs other commands. */
final class ConcurrentCommand implements AutoCloseable {
    private final Session session;
    private final Step step;
    private final int nodesBefore;
    private final Program program;
    private final Future<Program.Ended> result;

    ConcurrentCommand(Session session, String line) throws IOException, InterruptedException {
        this.session = session;
        step = Step.of(line);
        nodesBefore = session.disks().members().size();
        program = session.newProgram();
        result = program.begin("cluster " + line);
        session.log(line + " begins");
    }

    boolean hasEnded() {
        return result.isDone();
    }

    /** Waits for the command. If the fault has made it fail, follows the advice of the status and reruns it. */
    void complete() throws IOException, InterruptedException {
        Deadline deadline = Deadline.ofCommand();
        Program.Ended ended = program.await(result, step.line(), deadline, true);
        session.log(step + " → " + ended);
        if (ended.isInterrupted()) {
            throw new AssertionError("P19: 'kv cluster " + step + "' runs for " + deadline + " after the fault");
        }
        if (ended.isDone()) {
            session.record(step);
            return;
        }
        new SuggestedCommands(session).followUntilAllIsWell();
        if (session.disks().members().size() == nodesBefore) { // otherwise the cluster has completed the change
            ended = session.follow(step);
            if (!ended.isDone()) {
                throw new AssertionError("P19: 'kv cluster " + step + "' still fails after the fault: " + ended);
            }
        }
    }

    @Override
    public void close() {
        program.close();
    }
}
