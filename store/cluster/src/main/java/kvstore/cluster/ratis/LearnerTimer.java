package kvstore.cluster.ratis;

import java.io.InterruptedIOException;
import java.util.List;
import org.apache.ratis.server.RaftServer;

/**
 * Works around a Ratis deadlock by stopping a learner's election timer thread, which never acts on a timeout anyway. On
 * promotion, Ratis joins that thread while holding the member's lock. If the thread has just woken up, it waits for the
 * same lock and the member hangs forever. A promoted member gets a new timer thread.
 */
final class LearnerTimer {

    private LearnerTimer() {}

    /** Stops the timer if the member is a learner. Call before the member receives a new configuration. */
    static void end(RaftServer.Division member) throws InterruptedIOException {
        List<Thread> timers;
        synchronized (member) { // prevents a concurrent promotion
            timers = member.getInfo().isListener() ? MemberThreads.running("FollowerState", member) : List.of();
        }
        MemberThreads.end(timers);
    }
}
