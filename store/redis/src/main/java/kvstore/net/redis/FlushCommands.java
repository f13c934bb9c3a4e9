package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.Audit;
import kvstore.net.Caller;
import kvstore.net.RefusedException;
import kvstore.net.StoreService;
import kvstore.net.link.Failures;
import kvstore.net.redis.Command.Keys;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;

/**
 * {@code FLUSHDB} and {@code FLUSHALL}, for administrators. If the service cannot {@linkplain StoreService#clear delete
 * all keys atomically}, they delete the keys of a snapshot in batches, while the {@link FlushGate} holds back the other
 * commands of this server.
 */
final class FlushCommands {
    private static final Set<String> FLAGS = Set.of(Command.WRITES, Command.ALONE);
    private static final Set<String> MODES = Set.of("sync", "async");

    // Well below the size limit of a write in a cluster.
    private static final int MAX_BATCH_KEYS = 1000;
    private static final int MAX_BATCH_BYTES = 256 << 10;

    private final Executor workers;

    FlushCommands(Executor workers) {
        this.workers = workers;
    }

    List<Command> all() {
        return List.of(
                new Command("flushdb", -1, FLAGS, Keys.NONE, this::flush),
                new Command("flushall", -1, FLAGS, Keys.NONE, this::flush));
    }

    private Action flush(List<ByteString> words, Session session) {
        String name = CommandArguments.lower(words.get(0)).toUpperCase(Locale.ROOT);
        session.access().checkAdmin(name);
        if (words.size() > 2 || (words.size() == 2 && !MODES.contains(CommandArguments.lower(words.get(1))))) {
            throw CommandException.syntax();
        }
        StoreService service = session.access().shared().service();
        Caller caller = session.access().caller();
        FlushGate gate = session.access().shared().gate();
        ScanReadAhead readAhead = session.access().shared().readAhead();
        return new Action.Slow(() -> flush(service, gate, caller, name).whenComplete((_, _) -> readAhead.markStale()));
    }

    private CompletableFuture<Answer> flush(StoreService service, FlushGate gate, Caller caller, String name) {
        return service.clear().thenCompose(isCleared -> {
            if (isCleared) {
                Audit.act(caller, name, "deleted all keys");
                return CompletableFuture.completedFuture(Answer.OK);
            }
            return gate.exclusively(() -> service.scanSnapshot(KeyRange.all())
                    .thenApplyAsync(snapshot -> new Flush(service, caller, name).run(snapshot), workers));
        });
    }

    /** One execution of the command. */
    private static final class Flush {
        private final StoreService service;
        private final Caller caller;
        private final String name;
        private long deleted;

        Flush(StoreService service, Caller caller, String name) {
            this.service = service;
            this.caller = caller;
            this.name = name;
        }

        Answer run(Snapshot snapshot) {
            try (snapshot;
                    Cursor cursor = snapshot.scan(KeyRange.all())) {
                for (Write batch = nextBatch(cursor); batch.getChangesCount() > 0; batch = nextBatch(cursor)) {
                    write(batch);
                    deleted += batch.getChangesCount();
                }
            } catch (IOException e) {
                Failure cause = Failures.of(e);
                String message =
                        name + " stopped after " + deleted + " keys, and can be repeated: " + cause.getMessage();
                Audit.act(caller, name, "failed: " + message);
                return RedisErrors.of(Failures.of(cause.getReason(), message)).answer();
            }
            Audit.act(caller, name, "deleted " + deleted + " keys");
            return Answer.OK;
        }

        private static Write nextBatch(Cursor cursor) throws IOException {
            Write.Builder batch = Write.newBuilder().setApart(true);
            int bytes = 0;
            while (batch.getChangesCount() < MAX_BATCH_KEYS && bytes < MAX_BATCH_BYTES && cursor.next()) {
                ByteString key = ByteString.copyFrom(cursor.key());
                batch.addChanges(Change.newBuilder().setKind(Change.Kind.DELETE).setKey(key));
                bytes += key.size();
            }
            return batch.build();
        }

        private void write(Write batch) throws RefusedException {
            CompletableFuture<Reply> pending = new CompletableFuture<>();
            service.ask(List.of(Request.newBuilder().setWrite(batch).build()), pending::complete);
            Reply reply = pending.join();
            if (reply.hasFailure()) {
                throw new RefusedException(
                        reply.getFailure().getReason(), reply.getFailure().getMessage());
            }
        }
    }
}
