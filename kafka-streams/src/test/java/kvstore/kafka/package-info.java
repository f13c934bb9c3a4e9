/** Tests of the Kafka Streams state stores. */
@NullMarked
package kvstore.kafka;

import org.jspecify.annotations.NullMarked;
