/**
 * A client for the cluster's settings, which store users and limits.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.production.settings;

import org.jspecify.annotations.NullMarked;
