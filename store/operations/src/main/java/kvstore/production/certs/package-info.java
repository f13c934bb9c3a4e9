/**
 * Creates a certificate authority (CA) and issues certificates for nodes and users, which {@link
 * kvstore.net.link.Certificates} loads.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.production.certs;

import org.jspecify.annotations.NullMarked;
