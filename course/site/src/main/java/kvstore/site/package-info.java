/**
 * Generates the documentation as a small static site that works offline, without a server. {@link kvstore.site.Site}
 * renders it, and {@link kvstore.site.SiteDirectory} writes it.
 *
 * <p>Each Markdown page becomes an HTML page at the same path, so relative links keep working. Linked files are
 * included: images unchanged, and source files as pages with line numbers.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.site;

import org.jspecify.annotations.NullMarked;
