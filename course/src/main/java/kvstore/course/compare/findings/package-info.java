/**
 * The rules by which a difference between two measurements becomes a gain or a cost, for engines and for weeks 4 to 10.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.compare.findings;

import org.jspecify.annotations.NullMarked;
