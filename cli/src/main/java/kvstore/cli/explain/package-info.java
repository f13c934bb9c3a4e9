/**
 * Operation traces for {@code kv explain}. {@link kvstore.cli.explain.ExplainedOperation} executes a traced operation,
 * {@link kvstore.cli.explain.StepTable} formats it for 80 columns, and {@link kvstore.cli.explain.StepJson} formats it
 * as JSON.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.explain;

import org.jspecify.annotations.NullMarked;
