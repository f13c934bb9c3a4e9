/**
 * A minimal S3 client for backups. {@link kvstore.production.s3.Bucket} lists, reads, writes and
 * deletes the objects at an {@link kvstore.production.s3.S3Address}. The JDK sends the requests, and Amazon's library
 * signs them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
@NullMarked
package kvstore.production.s3;

import org.jspecify.annotations.NullMarked;
