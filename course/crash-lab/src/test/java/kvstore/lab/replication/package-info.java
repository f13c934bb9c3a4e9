/** Tests of the simulated failovers. */
@NullMarked
package kvstore.lab.replication;

import org.jspecify.annotations.NullMarked;
