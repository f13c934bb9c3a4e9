/**
 * Controlled concurrency testing of the engines and the server. Fray runs one thread at a time, and a seed determines
 * the calls and every thread switch. Each history must be linearizable.
 *
 * <p>{@link kvstore.schedules.Schedules} is the command. It starts {@link kvstore.schedules.Explorer} in an instrumented
 * JVM, which runs one {@code Trial} per seed.
 */
@NullMarked
package kvstore.schedules;

import org.jspecify.annotations.NullMarked;
