/**
 * HTML pages written by commands. {@link kvstore.course.page.Page} builds one from templates.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.page;

import org.jspecify.annotations.NullMarked;
