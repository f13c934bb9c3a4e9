/**
 * The data directory handling shared by all engines: locking, identity checks, file names, and crash-safe atomic file
 * creation.
 *
 * <p><b>Threads.</b> A {@link kvstore.directory.DataDirectory} may be used from any thread.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.directory;

import org.jspecify.annotations.NullMarked;
