/**
 * Language-independent exercises: runs a program as the nodes of a cluster and checks its responses. The program speaks
 * the protocol of Maelstrom, a workbench of the Jepsen project: one JSON message per line on standard input and output.
 *
 * <p>This package holds the shared types. {@link kvstore.course.gym.Message} is a protocol message, {@link
 * kvstore.course.gym.Call} pairs a request with its response, {@link kvstore.course.gym.Workload} generates and checks
 * requests, and {@link kvstore.course.gym.Failure} describes an error. Package {@code workload} contains the workloads,
 * {@code service} the services available to nodes, and {@code run} the cluster, the network and fault injection.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.gym;

import org.jspecify.annotations.NullMarked;
