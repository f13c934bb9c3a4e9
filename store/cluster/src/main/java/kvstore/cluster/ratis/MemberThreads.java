package kvstore.cluster.ratis;

import java.io.InterruptedIOException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;

/** Finds and terminates the threads that Ratis runs for a member. */
final class MemberThreads {

    private MemberThreads() {}

    /** Returns the threads that run a class of Ratis. Their names are the member's ID, that class and an optional number. */
    static List<Thread> running(String type, RaftServer.Division member) {
        ThreadGroup group = member.getThreadGroup();
        Thread[] threads = new Thread[2 * group.activeCount() + 1];
        String name = member.getMemberId() + "-" + type;
        return Stream.of(threads)
                .limit(group.enumerate(threads))
                .filter(thread -> thread.getName().replaceFirst("[0-9]+$", "").equals(name))
                .toList();
    }

    /** Interrupts the threads, and waits until they have terminated. */
    static void end(List<Thread> threads) throws InterruptedIOException {
        for (Thread thread : threads) {
            thread.interrupt();
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("this member is stopping");
            }
        }
    }
}
