package kvstore.net.redis;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.AdaptiveRecvByteBufAllocator;
import java.util.function.BooleanSupplier;
import kvstore.net.memory.Lease;

/** Netty's adaptive read sizes, with a limit while input memory is scarce. A read is charged only after it has happened. */
final class ReadSizes extends AdaptiveRecvByteBufAllocator {
    private final BooleanSupplier isLimited;

    ReadSizes(BooleanSupplier isLimited) {
        this.isLimited = isLimited;
    }

    @Override
    @SuppressWarnings("deprecation") // Netty's own allocators return this type
    public Handle newHandle() {
        return new DelegatingHandle(super.newHandle()) {
            @Override
            public ByteBuf allocate(ByteBufAllocator buffers) {
                return buffers.ioBuffer(isLimited.getAsBoolean() ? Math.min(guess(), Lease.GRANULE_BYTES) : guess());
            }
        };
    }
}
