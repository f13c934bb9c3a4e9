/**
 * Byte-level inspection of files. A {@link kvstore.fields.Field} is a byte range with a name, a {@link
 * kvstore.fields.FieldType} and a {@link kvstore.fields.Validity}. Each format's package splits its files with a {@link
 * kvstore.fields.FieldSplitter}, using the same constants as its reader, and a {@link kvstore.fields.FieldSink} consumes
 * the fields.
 *
 * <p><b>Threads.</b> {@link kvstore.fields.Field}, {@link kvstore.fields.FixedLayout} and {@link
 * kvstore.fields.Validity} are immutable. The other classes are not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.fields;

import org.jspecify.annotations.NullMarked;
