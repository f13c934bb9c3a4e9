/**
 * Consistent hashing: algorithms that map keys to nodes so that few keys move when a node joins or leaves. Each
 * algorithm implements {@link kvstore.hashing.Placement}. {@link kvstore.hashing.ReplicaPlacement} places the replicas
 * of replicated shards.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.hashing;

import org.jspecify.annotations.NullMarked;
