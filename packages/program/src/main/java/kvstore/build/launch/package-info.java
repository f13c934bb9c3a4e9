/**
 * Prepares a checkout for the launchers: {@link kvstore.build.launch.Build} runs Maven and merges its jars, and
 * {@link kvstore.build.launch.ClassArchive} creates the class-data-sharing archive. See {@code docs/internals/build.md}.
 *
 * <p>The launchers run these classes from source, before anything is built, so they may use only the JDK. Not
 * thread-safe. Not part of {@code kv.jar}.
 */
@NullMarked
package kvstore.build.launch;

import org.jspecify.annotations.NullMarked;
