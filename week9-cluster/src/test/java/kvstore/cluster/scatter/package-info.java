@NullMarked
package kvstore.cluster.scatter;

import org.jspecify.annotations.NullMarked;
