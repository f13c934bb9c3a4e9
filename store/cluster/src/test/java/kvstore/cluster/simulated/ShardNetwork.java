package kvstore.cluster.simulated;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import kvstore.Snapshot;
import kvstore.cluster.crossshard.Shards;
import kvstore.cluster.scatter.SlotMap;
import kvstore.cluster.simulated.Delivery.Call;
import kvstore.cluster.state.Steps;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.ShardCall;
import kvstore.cluster.v1.ShardResult;
import kvstore.net.Slots;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import org.jspecify.annotations.Nullable;

/** Carries the calls to the shards' replicas, and delays, loses and duplicates them according to a plan. */
final class ShardNetwork {
    static final int SHARDS = 3;
    static final SlotMap SLOTS = new SlotMap(
            IntStream.range(0, SHARDS).mapToObj(ShardNetwork::placed).toList());

    /** How long a caller takes to notice that the callee was killed. */
    private static final int DISCONNECT_MILLIS = 40;

    private final Simulation simulation;
    private final IntFunction<SimulatedShard> shards;
    private Delivery.Plan plan = Delivery.Plan.RELIABLE;
    private int requestsInFlight;

    ShardNetwork(Simulation simulation, IntFunction<SimulatedShard> shards) {
        this.simulation = simulation;
        this.shards = shards;
    }

    private static PlacedGroup placed(int shard) {
        int first = shard * Slots.COUNT / SHARDS;
        return PlacedGroup.newBuilder()
                .setGroup(Integer.toString(shard))
                .setFirstSlot(first)
                .setSlots((shard + 1) * Slots.COUNT / SHARDS - first)
                .build();
    }

    static int shardOf(ByteString key) {
        return Integer.parseInt(SLOTS.groupOf(key).getGroup());
    }

    void follow(Delivery.Plan next) {
        plan = next;
    }

    /** Returns whether all requests have arrived, including late duplicates. */
    boolean isIdle() {
        return requestsInFlight == 0;
    }

    /** Returns the access of one process to the shards. A killed process sends nothing. */
    Shards shards(BooleanSupplier isAlive) {
        return new Shards() {
            @Override
            public SlotMap slots() {
                return SLOTS;
            }

            @Override
            public String firstGroup() {
                return "first";
            }

            @Override
            public CompletableFuture<ShardResult> call(String group, ShardCall call) {
                return isAlive.getAsBoolean()
                        ? send(kindOf(call), Integer.parseInt(group), server -> server.serve(call))
                        : new CompletableFuture<>();
            }

            @Override
            public CompletableFuture<Snapshot> open(PlacedGroup shard) {
                return send(Call.OPEN, Integer.parseInt(shard.getGroup()), ShardServer::snapshot);
            }
        };
    }

    private static Call kindOf(ShardCall call) {
        try {
            return Call.valueOf(
                    call.hasStep()
                            ? Steps.step(call.getStep()).getKindCase().name()
                            : call.getKindCase().name());
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a request to a shard. The future always completes, and fails only with an {@link IOException}. */
    <T> CompletableFuture<T> send(Call call, int shard, Function<ShardServer, CompletableFuture<T>> request) {
        Delivery delivery = plan.of(call, shard);
        CompletableFuture<T> response = new CompletableFuture<>();
        if (delivery.fails()) {
            later(delivery.responseMillis(), () -> response.completeExceptionally(new IOException("timeout")));
        }
        for (int copy = 0; copy < delivery.arrivalsMillis().size(); copy++) {
            boolean isAnswered = copy == 0 && !delivery.fails();
            requestsInFlight++;
            later(delivery.arrivalsMillis().get(copy), () -> {
                requestsInFlight--;
                Callbacks.whenDone(serve(call, shards.apply(shard), delivery.node(), request), (value, failure) -> {
                    requireExpected(failure);
                    if (isAnswered) {
                        later(delivery.responseMillis(), () -> complete(response, value, failure));
                    }
                });
            });
        }
        return response;
    }

    private void later(int millis, Runnable work) {
        simulation.afterMillis(millis, () -> simulation.soon(work));
    }

    /** A follower forwards the request to the node that it takes for the leader, which may have been deposed. */
    private <T> CompletableFuture<T> serve(
            Call call,
            SimulatedShard shard,
            @Nullable String node,
            Function<ShardServer, CompletableFuture<T>> request) {
        String first = Objects.requireNonNullElse(node == null ? shard.group().leader() : node, "n1");
        boolean needsLeader = call != Call.CHECKPOINT;
        Optional<Member> leader = shard.server(first).member().leader();
        ShardServer server =
                shard.server(needsLeader ? leader.map(Member::getId).orElse(first) : first);
        if (!(needsLeader ? server.member().leads() : server.member().isAlive())) {
            return CompletableFuture.failedFuture(new IOException("the node is down or does not lead"));
        }
        CompletableFuture<T> served = new CompletableFuture<>();
        Callbacks.whenDone(request.apply(server), (value, failure) -> {
            if (server.member().isAlive()) {
                complete(served, value, failure);
            }
        });
        failIfUnreachable(server, served);
        return served;
    }

    private void failIfUnreachable(ShardServer server, CompletableFuture<?> served) {
        if (!server.isReachable()) {
            served.completeExceptionally(new IOException("the connection was closed"));
        } else if (!served.isDone()) {
            simulation.afterMillis(DISCONNECT_MILLIS, () -> failIfUnreachable(server, served));
        }
    }

    private static <T> void complete(CompletableFuture<T> future, T value, @Nullable Throwable failure) {
        if (failure == null) {
            future.complete(value);
        } else {
            future.completeExceptionally(Failures.unwrap(failure));
        }
    }

    /** Fails the run on an unchecked exception, which a retry would otherwise hide. */
    static void requireExpected(@Nullable Throwable failure) {
        if (failure != null && !(Failures.unwrap(failure) instanceof IOException)) {
            throw new AssertionError("a request has failed unexpectedly", failure);
        }
    }
}
