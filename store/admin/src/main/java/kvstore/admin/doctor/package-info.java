/**
 * The preflight checks of {@code kv doctor}. {@link kvstore.cli.doctor.DoctorReport} checks the JVM, the terminal, the
 * directory and its disk, and returns a {@link kvstore.cli.doctor.Finding} with a suggested action for each. {@link
 * kvstore.cli.doctor.FindingsText} and {@link kvstore.cli.doctor.FindingsJson} format the findings. Measurement is
 * separate from evaluation, so that tests can simulate any machine.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.doctor;

import org.jspecify.annotations.NullMarked;
