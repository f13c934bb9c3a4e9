/**
 * An implementation of {@link kvstore.consensus.Consensus} on the Raft of weeks 7 and 8, replacing Ratis. {@link
 * kvstore.cluster.lesson.LessonMember} is the adapter. The real cluster classes run on it in one thread, driven by a
 * seed. It is test code so that no real node can select it.
 */
@NullMarked
package kvstore.cluster.lesson;

import org.jspecify.annotations.NullMarked;
