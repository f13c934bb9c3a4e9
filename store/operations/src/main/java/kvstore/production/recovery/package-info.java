/**
 * Disaster recovery for a cluster that has permanently lost its quorum.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.production.recovery;

import org.jspecify.annotations.NullMarked;
