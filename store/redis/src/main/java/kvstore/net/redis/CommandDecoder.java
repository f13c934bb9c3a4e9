package kvstore.net.redis;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import kvstore.net.resp.CommandReader;
import kvstore.net.resp.MalformedCommandException;

/**
 * A Netty decoder that uses a {@link CommandReader} to turn a client's input into commands, each a list of {@link
 * ByteString}s.
 *
 * <p><b>Errors.</b> Malformed input is emitted as a {@link CommandException}, after which nothing more is decoded.
 */
final class CommandDecoder extends ByteToMessageDecoder implements CommandReader.Receiver {
    private final CommandReader reader;

    /** The words of the current command received so far. */
    private List<ByteString> words = new ArrayList<>();

    /** The output list of the current {@code decode} call. */
    private List<Object> decoded = new ArrayList<>();

    private Runnable afterRead = () -> {};
    private boolean failed;

    CommandDecoder(int maxWordBytes, long maxCommandBytes) {
        this.reader = new CommandReader(maxWordBytes, maxCommandBytes, this);
    }

    /** Returns the memory used by a command. */
    static long bytes(List<ByteString> words) {
        long bytes = 0;
        for (ByteString word : words) {
            bytes += word.size() + CommandReader.WORD_OVERHEAD_BYTES;
        }
        return bytes;
    }

    /** Returns the parser, which holds the partially received command. */
    CommandReader reader() {
        return reader;
    }

    /** Sets a task that runs after each read from the socket, even if no command is complete. */
    void afterRead(Runnable task) {
        afterRead = task;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        super.channelRead(context, message);
        afterRead.run();
    }

    /** The superclass would read on until a command is complete, even while reading is suspended. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        discardSomeReadBytes();
        context.fireChannelReadComplete();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (failed) {
            in.skipBytes(in.readableBytes());
            return;
        }
        decoded = out;
        ByteBuffer bytes = in.nioBuffer();
        try {
            reader.read(bytes);
            in.skipBytes(in.readableBytes() - bytes.remaining());
        } catch (MalformedCommandException e) {
            failed = true;
            words = new ArrayList<>();
            in.skipBytes(in.readableBytes());
            out.add(new CommandException("ERR Protocol error: " + e.getMessage()));
        }
    }

    @Override
    public void word(byte[] bytes) {
        words.add(UnsafeByteOperations.unsafeWrap(bytes));
    }

    @Override
    public void commandEnds() {
        decoded.add(words);
        words = new ArrayList<>(4);
    }
}
