/**
 * A node's Prometheus metrics, and configuration files for Prometheus and Grafana. Recording a measurement costs a few
 * nanoseconds; the Prometheus library is loaded on the first scrape.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.production.metrics;

import org.jspecify.annotations.NullMarked;
