package kvstore.cluster.ratis;

import java.io.Closeable;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.net.Address;
import kvstore.net.link.BlockingConnection;
import kvstore.net.link.Encryption;
import kvstore.net.link.Sockets;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens at a member's Raft address, and passes each decoded request to a handler. One thread serves each connection. */
public final class RaftProxy implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(RaftProxy.class);
    private static final int TIMEOUT_MILLIS = 30_000;

    private final ServerSocket listening;
    private final Receiver target;
    private final Handler handler;
    private final Executor threads;
    private final Set<Socket> accepted = ConcurrentHashMap.newKeySet();

    /** A request between two members. */
    public record Request(int kind, RaftRpcRequestProto header, MessageLite body) {
        public String from() {
            return header.getRequestorId().toStringUtf8();
        }

        public String to() {
            return header.getReplyId().toStringUtf8();
        }

        public List<LogEntryProto> entries() {
            return body instanceof AppendEntriesRequestProto append ? append.getEntriesList() : List.of();
        }

        public boolean isNotification() {
            return kind == MessageKind.SNAPSHOT.code();
        }

        /** Includes pre-votes. */
        public boolean isVote() {
            return kind == MessageKind.VOTE.code();
        }
    }

    /** Decides what happens to a request. */
    @FunctionalInterface
    public interface Handler {
        /** Returns the response or throws the error to send. A {@link SocketException} breaks the connection instead. */
        MessageLite handle(Request request, Link member) throws IOException, InterruptedException;
    }

    /** A connection to the member, which is opened on first use. */
    public final class Link implements Closeable {
        private @Nullable Connection connection;

        /** Returns the member's response, or throws its error. */
        public MessageLite call(Request request) throws IOException {
            if (connection == null) {
                connection = Connection.open(target.address(), TIMEOUT_MILLIS, Encryption.NONE, ClusterTiming.DEFAULT);
            }
            connection.send(kindOf(request.kind()), request.body());
            if (!connection.awaitMessage(TIMEOUT_MILLIS)) {
                throw new IOException("no response");
            }
            ByteString bytes = Transport.answer(connection).content();
            return switch (kindOf(request.kind())) {
                case APPEND -> AppendEntriesReplyProto.parseFrom(bytes);
                case SNAPSHOT -> InstallSnapshotReplyProto.parseFrom(bytes);
                case ELECTION -> StartLeaderElectionReplyProto.parseFrom(bytes);
                case CONFIGURATION -> LogEntryProto.parseFrom(bytes);
                default -> RequestVoteReplyProto.parseFrom(bytes);
            };
        }

        @Override
        public void close() throws IOException {
            if (connection != null) {
                connection.close();
            }
        }
    }

    public RaftProxy(Address address, Receiver target, Handler handler, Executor threads) throws IOException {
        this.listening = Sockets.listen(address);
        this.target = target;
        this.handler = handler;
        this.threads = threads;
        threads.execute(this::accept);
    }

    public Link newLink() {
        return new Link();
    }

    private synchronized void accept() {
        try {
            while (true) {
                Socket socket = listening.accept();
                accepted.add(socket);
                threads.execute(() -> serve(socket));
            }
        } catch (IOException e) {
            LOG.debug("the proxy has closed", e);
        }
    }

    private void serve(Socket socket) {
        try (socket;
                Connection sender = new Connection(BlockingConnection.plain(socket), ClusterTiming.DEFAULT);
                Link member = newLink()) {
            while (sender.awaitMessage(TIMEOUT_MILLIS)) {
                Connection.Received message = sender.receive();
                if (message.kind()
                        == MessageKind.PROGRESS
                                .code()) { // no reports follow, so a request that is held stalls the connection
                    sender.send(MessageKind.PROGRESS, AppendEntriesReplyProto.getDefaultInstance());
                    continue;
                }
                Request request = decode(message);
                try {
                    sender.send(kindOf(request.kind()), handler.handle(request, member));
                } catch (SocketException lost) {
                    throw lost;
                } catch (IOException e) {
                    sender.refuse(String.valueOf(e.getMessage()));
                }
            }
        } catch (IOException e) {
            LOG.debug("a connection has ended", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            accepted.remove(socket);
        }
    }

    private static Request decode(Connection.Received message) throws IOException {
        Message body = switch (kindOf(message.kind())) {
            case APPEND -> AppendEntriesRequestProto.parseFrom(message.content());
            case SNAPSHOT -> InstallSnapshotRequestProto.parseFrom(message.content());
            case ELECTION -> StartLeaderElectionRequestProto.parseFrom(message.content());
            default -> RequestVoteRequestProto.parseFrom(message.content());
        };
        Object header = body.getField(body.getDescriptorForType().findFieldByName("serverRequest"));
        return new Request(message.kind(), (RaftRpcRequestProto) header, body);
    }

    private static MessageKind kindOf(int code) {
        return Stream.of(MessageKind.values())
                .filter(kind -> kind.code() == code)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() throws IOException {
        listening.close();
        synchronized (this) { // waits for the accepting thread, which keeps the port bound
            for (Socket socket : accepted) {
                socket.close();
            }
        }
    }
}
