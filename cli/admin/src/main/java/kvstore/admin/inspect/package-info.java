/**
 * Byte-level views of a store's files. {@link kvstore.admin.inspect.FileKind} detects a file's type. The fields are
 * rendered as a terminal dump ({@link kvstore.admin.inspect.HexDump}), an HTML page ({@link
 * kvstore.admin.inspect.FieldsPage}) or JSON Lines ({@link kvstore.admin.inspect.JsonFields}). Each format's field parser
 * is in the package of that format's reader.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.admin.inspect;

import org.jspecify.annotations.NullMarked;
