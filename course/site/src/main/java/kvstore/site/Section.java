package kvstore.site;

/**
 * A heading and the text up to the next heading.
 *
 * @param level the heading level, 1 to 6; 0 for text before the first heading
 * @param id the anchor
 * @param text the searchable plain text
 */
record Section(int level, String id, String title, String text) {}
