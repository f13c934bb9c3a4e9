/**
 * Live visualization of a store under a workload: {@code kv view} in a browser, {@code kv watch} in the terminal.
 *
 * <p>A {@link kvstore.course.live.LiveViewSession} owns the store and listens to its events, while a player runs the
 * operations. The session samples their state a few times a second for the page or the terminal to display.
 *
 * <p>{@link kvstore.course.live.ClusterView} shows a running cluster instead, for {@code kv view --connect}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.live;

import org.jspecify.annotations.NullMarked;
