/** {@link kvstore.nodes.ProcessCluster}, the fixture of all tests whose nodes are real processes, and its parts. */
@NullMarked
package kvstore.nodes;

import org.jspecify.annotations.NullMarked;
