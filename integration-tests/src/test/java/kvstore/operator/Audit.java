package kvstore.operator;

import java.io.IOException;
import java.util.Set;

/**
 * The step {@code audit}, which exposes undetected corruption. Afterwards the cluster must be healthy, all replicas
 * must be equal, and all values must be readable.
 */
final class Audit {
    static final String VERB = "audit";

    private Audit() {}

    static void perform(Session session) throws IOException, InterruptedException {
        verify(session); // before the restart, after which a snapshot may replace the corrupt store
        for (int node : Set.copyOf(session.disks().damaged())) {
            var _ = session.cluster().hosts().kill(node); // a node reads most of its files only at startup
            session.log("n" + node + " is killed, so that it reads its files again");
            verify(session);
        }
        session.record(Step.of(VERB));
        session.count("audits");
    }

    private static void verify(Session session) throws IOException, InterruptedException {
        new SuggestedCommands(session).followUntilAllIsWell();
        session.readPreloaded();
        Deadline deadline = Deadline.ofCommand();
        for (Program.Ended check = check(session); !check.isDone(); check = check(session)) {
            if (check.isInterrupted() || !deadline.pause()) {
                throw new AssertionError(
                        "P18: 'kv cluster status' reports no problem, but 'kv cluster check' does not succeed: "
                                + check);
            }
            new SuggestedCommands(session).followUntilAllIsWell();
        }
        new SuggestedCommands(session).followUntilAllIsWell();
    }

    private static Program.Ended check(Session session) throws IOException, InterruptedException {
        return session.follow(Step.of("check"));
    }
}
