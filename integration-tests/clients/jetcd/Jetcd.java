import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Uses each service of jetcd once, and prints the results. The arguments are the endpoints. */
class Jetcd {
    public static void main(String[] endpoints) throws Exception {
        try (Client client = Client.builder().endpoints(endpoints).build()) {
            ByteSequence key = bytes("jetcd");
            long lease = client.getLeaseClient().grant(600).get().getID();
            PutOption leased = PutOption.builder().withLeaseId(lease).build();
            long revision = client.getKVClient().put(key, bytes("1"), leased).get().getHeader().getRevision();
            BlockingQueue<String> events = new LinkedBlockingQueue<>();
            client.getWatchClient().watch(key, WatchOption.builder().withRevision(revision).build(), response ->
                    response.getEvents().forEach(event -> events.add(event.getEventType().name())));

            System.out.println("txn " + client.getKVClient().txn()
                    .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.modRevision(revision)))
                    .Then(Op.put(key, bytes("2"), leased))
                    .commit().get().isSucceeded());
            System.out.println("get " + client.getKVClient().get(key).get().getKvs().get(0).getValue());
            System.out.println("keep-alive " + client.getLeaseClient().keepAliveOnce(lease).get().getTTL());
            ByteSequence lock = client.getLockClient().lock(bytes("jetcd-lock"), lease).get().getKey();
            System.out.println("lock " + lock.startsWith(bytes("jetcd-lock/")));
            client.getLockClient().unlock(lock).get();
            client.getElectionClient().campaign(bytes("jetcd-vote"), lease, bytes("me")).get();
            System.out.println("leader " + client.getElectionClient().leader(bytes("jetcd-vote")).get().getKv().getValue());
            System.out.println("members " + client.getClusterClient().listMember().get().getMembers().size());
            client.getLeaseClient().revoke(lease).get();
            System.out.println("events " + events.take() + " " + events.take() + " " + events.take());
        }
        System.exit(0); // Vert.x leaves threads running
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }
}
