package kvstore.simple.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.lsm.MergeIterator;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.simple.sharding.RemoteScan;
import kvstore.simple.sharding.Ring;
import org.jspecify.annotations.Nullable;

/** Presents several Raft groups as one store. It has no disk, and may be killed at any time. */
public final class GroupRouter {
    private GroupRouter() {}

    /** Returns a thread-safe router. This method must not send commands, because the groups may still be starting. */
    public static Handler create(Groups groups) {
        // exercise week9/project
        return new Routing(groups);
    }

    /**
     * Routes by the ring in group 1. As in week 5, a join runs alone, and only a key's owner has its current value.
     */
    private static final class Routing implements Handler {
        private final List<Session> sessions;
        private final ReadWriteLock lock = new ReentrantReadWriteLock();

        /** Null until it is loaded, and while a commit is in doubt. Guarded by this object's lock. */
        private @Nullable Ring ring;

        Routing(Groups groups) {
            sessions = IntStream.rangeClosed(1, Groups.COUNT)
                    .mapToObj(group -> new Session(groups, group))
                    .toList();
        }

        @Override
        public Reply handle(Command command) throws IOException {
            Lock held = command.name().equals("JOIN") ? lock.writeLock() : lock.readLock();
            held.lock();
            try {
                return switch (command.name()) {
                    case "PING" -> new Reply.Status("PONG");
                    case "OWNER" -> new Reply.Int(ring().owner(command.bytes(1)));
                    case "RANGE" -> range(command.bytes(1), Commands.rangeLimit(command));
                    case "DBSIZE" -> new Reply.Int(scan(Bytes.EMPTY).toList().size());
                    case "JOIN" -> {
                        command.requireArguments(1);
                        yield join(command.number(1, 1, Groups.COUNT));
                    }
                    default -> session(ring().owner(command.bytes(1))).handle(command);
                };
            } finally {
                held.unlock();
            }
        }

        private Session session(int group) {
            return sessions.get(group - 1);
        }

        /** Loads the ring in a new epoch. The request is numbered, so that no delayed commit can follow it. */
        private synchronized Ring ring() throws IOException {
            if (ring == null) {
                long epoch =
                        session(1).send(Command.of("EPOCH")).as(Reply.Int.class).value();
                sessions.forEach(session -> session.begin(epoch));
                byte[] saved = session(1)
                        .request("RING", List.of())
                        .as(Reply.Bulk.class)
                        .value();
                String members = saved == null ? "1" : new String(saved, UTF_8);
                ring = new Ring(
                        Stream.of(members.split(",")).map(Integer::valueOf).toList());
            }
            return ring;
        }

        private synchronized void commit(Ring next) throws IOException {
            String members = next.servers().stream().map(String::valueOf).collect(Collectors.joining(","));
            ring = null;
            session(1).request("RING", List.of(members.getBytes(UTF_8))).as(Reply.Bulk.class);
            ring = next;
        }

        /** Copies, commits and deletes. Each phase derives its remaining work from the groups, so a repetition resumes it. */
        private Reply join(int group) throws IOException {
            if (!ring().servers().contains(group)) {
                Ring next = ring().with(group);
                copyTo(group, next);
                commit(next);
            }
            for (int member : ring().servers()) {
                for (KeyValue entry : session(member).fenceAndList()) {
                    if (ring().owner(entry.key()) != member) {
                        session(member).delete(entry.key());
                    }
                }
            }
            return Reply.ok();
        }

        /** Keeps the copies of an interrupted join, unless clients have changed or deleted their keys since. */
        private void copyTo(int group, Ring next) throws IOException {
            Session target = session(group);
            Set<KeyValue> missing = new LinkedHashSet<>(scan(Bytes.EMPTY).toList());
            missing.removeIf(entry -> next.owner(entry.key()) != group);
            for (KeyValue copy : target.fenceAndList()) {
                if (!missing.remove(copy)) {
                    target.delete(copy.key());
                }
            }
            for (KeyValue entry : missing) {
                target.handle(Command.of("SET", entry.key(), requireNonNull(entry.value())))
                        .as(Reply.Status.class);
            }
        }

        private Reply range(byte[] from, int limit) throws IOException {
            List<byte[]> items = new ArrayList<>();
            EntryIterator entries = scan(from);
            for (KeyValue entry = entries.next(); entry != null && items.size() < 2 * limit; entry = entries.next()) {
                items.add(entry.key());
                items.add(requireNonNull(entry.value()));
            }
            return new Reply.Array(items);
        }

        private EntryIterator scan(byte[] from) throws IOException {
            Ring owners = ring();
            List<EntryIterator> sources = new ArrayList<>();
            for (int group : owners.servers()) {
                EntryIterator stored = new RemoteScan(session(group), from);
                sources.add(() -> {
                    KeyValue entry = stored.next();
                    while (entry != null && owners.owner(entry.key()) != group) {
                        entry = stored.next();
                    }
                    return entry;
                });
            }
            return new MergeIterator(sources);
        }
    }

    /** The client of one group. It has one numbered request in flight, which it retries with the same number. */
    private static final class Session implements Handler {
        private static final int ATTEMPTS = 2 * Groups.NODES;

        private final Groups groups;
        private final int group;
        private volatile int preferredNode = 1;

        // Guarded by this session's lock.
        private long epoch;
        private long number;

        Session(Groups groups, int group) {
            this.groups = groups;
            this.group = group;
        }

        synchronized void begin(long newEpoch) {
            epoch = newEpoch;
        }

        @Override
        public Reply handle(Command command) throws IOException {
            return command.isRead() ? send(command) : request("WRITE", command.words());
        }

        void delete(byte[] key) throws IOException {
            handle(Command.of("DEL", key)).as(Reply.Int.class);
        }

        /** Returns the group's keys, after a request that invalidates all delayed writes. */
        List<KeyValue> fenceAndList() throws IOException {
            request("WRITE", Command.of("PING").words()).as(Reply.Status.class);
            return new RemoteScan(this, Bytes.EMPTY).toList();
        }

        synchronized Reply request(String name, List<byte[]> body) throws IOException {
            List<byte[]> words =
                    new ArrayList<>(Command.of(name, epoch, ++number).words());
            words.addAll(body);
            return send(new Command(words));
        }

        Reply send(Command command) throws IOException {
            int node = preferredNode;
            for (int attempt = 1; ; attempt++) {
                try {
                    Reply reply = groups.send(group, node, command);
                    preferredNode = node;
                    return reply;
                } catch (IOException e) {
                    if (attempt == ATTEMPTS) {
                        throw new IOException(
                                "group " + group + " is unavailable, and a write may still take effect; last attempt: "
                                        + e.getMessage(),
                                e);
                    }
                    node = node % Groups.NODES + 1;
                }
            }
        }
        // exercise ends
    }
}
