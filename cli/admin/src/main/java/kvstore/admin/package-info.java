/**
 * The commands that run, examine and administer servers and clusters, with one subpackage per family.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.admin;

import org.jspecify.annotations.NullMarked;
