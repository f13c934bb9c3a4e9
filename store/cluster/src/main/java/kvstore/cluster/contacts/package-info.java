/**
 * State shared by all node-to-node communication: injected partitions ({@link kvstore.cluster.contacts.Partitions}),
 * discovered addresses ({@link kvstore.cluster.contacts.AddressBook}), whether this node may vote ({@link
 * kvstore.cluster.contacts.VotingRight}), the timeouts ({@link kvstore.cluster.contacts.ClusterTiming}), and the delay
 * between retries ({@link kvstore.cluster.contacts.RetryDelay}).
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.cluster.contacts;

import org.jspecify.annotations.NullMarked;
