/**
 * Services available to the nodes of an exercise, under names such as {@code lin-kv}. They never fail. {@link
 * kvstore.course.gym.service.Service#all} creates them.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.gym.service;

import org.jspecify.annotations.NullMarked;
