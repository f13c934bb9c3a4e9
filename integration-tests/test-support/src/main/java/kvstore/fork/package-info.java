/** Runs tests in a forked JVM on behalf of a parent process; see {@link kvstore.fork.ForkedTests}. */
@NullMarked
package kvstore.fork;

import org.jspecify.annotations.NullMarked;
