/**
 * Watches. {@link kvstore.etcd.watch.WatchHub} detects which watches have new events, and {@link
 * kvstore.etcd.watch.WatchStream} sends those events as fast as its client reads them. {@link
 * kvstore.etcd.watch.SharedScan} locates the events of watches that are behind.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.etcd.watch;

import org.jspecify.annotations.NullMarked;
