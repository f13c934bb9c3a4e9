/** The node that a student debugs in chapter 7.3. */
@NullMarked
package kvstore.debug.raft;

import org.jspecify.annotations.NullMarked;
