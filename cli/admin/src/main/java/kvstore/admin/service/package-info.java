/**
 * Runs a node as a systemd service, as installed by the Debian package. {@link kvstore.admin.service.NodeService}
 * implements {@code kv service}; the unit file is {@code packages/systemd/kvstore.service}. The classes are not
 * thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.admin.service;

import org.jspecify.annotations.NullMarked;
