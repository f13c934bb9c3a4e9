/**
 * Details of operating systems and file systems, and background threads. Not for applications: it may change in any
 * release.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
@NullMarked
package kvstore.io.internal;

import org.jspecify.annotations.NullMarked;
