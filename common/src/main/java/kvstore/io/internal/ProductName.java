package kvstore.io.internal;

/**
 * The product's name, as it appears in files, certificates and the protocol.
 *
 * <p>It is also the name of the root package. Tools that relocate a package, such as Maven Shade, rewrite every string
 * constant that begins with its name, so this one is assembled at run time.
 */
public final class ProductName {
    public static final String VALUE = String.join("", "k", "vstore");

    private ProductName() {}
}
