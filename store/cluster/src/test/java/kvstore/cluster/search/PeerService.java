package kvstore.cluster.search;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import kvstore.cluster.peers.PacedReceiver;
import kvstore.cluster.peers.SnapshotTransfer;
import kvstore.cluster.v1.ConfirmReply;
import kvstore.cluster.v1.ConfirmRequest;
import kvstore.cluster.v1.FetchStateRequest;
import kvstore.cluster.v1.NodeGrpc;
import kvstore.cluster.v1.StateChunk;
import kvstore.io.RealDisk;

/** Serves a replica's snapshots and probes over gRPC, with the delays of the schedule. */
final class PeerService extends NodeGrpc.NodeImplBase {

    private final Replica replica;
    private final Network network;

    PeerService(Replica replica, Network network) {
        this.replica = replica;
        this.network = network;
    }

    @Override
    public void fetchState(FetchStateRequest request, StreamObserver<StateChunk> response) {
        PacedReceiver<StateChunk> receiver = new PacedReceiver<>((ServerCallStreamObserver<StateChunk>) response);
        Search.THREADS.execute(() -> {
            try {
                network.beforeCheckpoint(replica);
                SnapshotTransfer.send(
                        replica.member, replica.hosted.directory(), RealDisk.instance(), List.of(), receiver);
                response.onCompleted();
            } catch (IOException | InterruptedException | RuntimeException e) {
                response.onError(e);
            }
        });
    }

    @Override
    public StreamObserver<ConfirmRequest> confirm(StreamObserver<ConfirmReply> response) {
        return new StreamObserver<>() {
            @Override
            public void onNext(ConfirmRequest probe) {
                if (replica.isUp() && replica.responsive.isOpen()) {
                    response.onNext(ConfirmReply.newBuilder()
                            .setRound(probe.getRound())
                            .setTerm(replica.member.term())
                            .setLastIndex(replica.member.lastIndex())
                            .build());
                }
            }

            @Override
            public void onError(Throwable disconnected) {} // the peer opens a new stream

            @Override
            public void onCompleted() {
                response.onCompleted();
            }
        };
    }
}
