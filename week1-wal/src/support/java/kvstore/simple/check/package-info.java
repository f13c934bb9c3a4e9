/**
 * Test support that the simple engines of all three weeks share. No engine uses it.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.check;

import org.jspecify.annotations.NullMarked;
