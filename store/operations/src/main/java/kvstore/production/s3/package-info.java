/**
 * Object store access for backups, on the AWS SDK. {@link kvstore.production.s3.Bucket} lists, reads, writes and
 * deletes the objects at an {@link kvstore.production.s3.S3Address}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
@NullMarked
package kvstore.production.s3;

import org.jspecify.annotations.NullMarked;
