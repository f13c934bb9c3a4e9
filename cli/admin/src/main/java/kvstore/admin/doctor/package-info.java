/**
 * The preflight checks of {@code kv doctor}. {@link kvstore.admin.doctor.DoctorReport} checks the JVM, the terminal, the
 * directory and its disk, and returns a {@link kvstore.admin.doctor.Finding} with a suggested action for each. {@link
 * kvstore.admin.doctor.FindingsText} and {@link kvstore.admin.doctor.FindingsJson} format the findings. Measurement is
 * separate from evaluation, so that tests can simulate any machine.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.admin.doctor;

import org.jspecify.annotations.NullMarked;
