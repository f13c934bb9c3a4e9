/**
 * Views of a store: {@linkplain kvstore.view.KeySpace key spaces}, which take the place of column families, and a
 * {@linkplain kvstore.view.StoreMap typed map}. They work with any {@link kvstore.KeyValueStore}, embedded or remote.
 */
@NullMarked
package kvstore.view;

import org.jspecify.annotations.NullMarked;
