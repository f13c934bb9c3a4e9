package kvstore.production.s3;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import kvstore.base.Reasons;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.net.link.Pem;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.regions.PartitionMetadata;
import software.amazon.awssdk.regions.Region;

/**
 * The endpoint, credentials and connection settings of an object store. They come from environment variables only: no
 * profile is read, and no instance metadata service is contacted.
 */
final class S3Account {
    private static final String DEFAULT_REGION = "us-east-1";
    private static final Pattern REGION = Pattern.compile("[A-Za-z0-9_-]+");
    private static final Pattern ENDPOINT = Pattern.compile(
            "https?://([A-Za-z0-9][A-Za-z0-9.-]*|\\[[0-9A-Fa-f:]+])(:[0-9]{1,5})?(/[A-Za-z0-9._~-]+)*/?");

    /**
     * A wildcard certificate covers a single DNS label, so {@code auto} keeps a bucket name with a dot out of the host
     * name.
     */
    private static final String LABEL = "[a-z0-9]([a-z0-9-]*[a-z0-9])?";

    private final Map<String, String> variables;
    private final AwsCredentials key;
    private final String region;
    private final EnvironmentVariable endpoint;
    private final AddressingStyle style;

    /** Where the name of the bucket goes in a URL. */
    private enum AddressingStyle {
        /** In the host name for Amazon S3 if possible, and otherwise in the path. */
        AUTO,
        PATH,
        VIRTUAL
    }

    /** @throws IllegalArgumentException if a variable is missing or malformed */
    S3Account(Map<String, String> variables) {
        this.variables = variables;
        this.key = key(variables);
        this.region = region(variables);
        this.endpoint = endpoint(variables);
        this.style = style(variables);
    }

    private static AwsCredentials key(Map<String, String> variables) {
        EnvironmentVariable id = EnvironmentVariable.of(variables, "AWS_ACCESS_KEY_ID");
        EnvironmentVariable secret = EnvironmentVariable.of(variables, "AWS_SECRET_ACCESS_KEY");
        EnvironmentVariable token = EnvironmentVariable.of(variables, "AWS_SESSION_TOKEN");
        if (!id.isSet() || !secret.isSet()) {
            throw new IllegalArgumentException("an object store needs a key; set AWS_ACCESS_KEY_ID and"
                    + " AWS_SECRET_ACCESS_KEY, and AWS_ENDPOINT_URL if the store is not Amazon's");
        }
        return token.isSet()
                ? AwsSessionCredentials.create(id.value(), secret.value(), token.value())
                : AwsBasicCredentials.create(id.value(), secret.value());
    }

    private static String region(Map<String, String> variables) {
        EnvironmentVariable region = EnvironmentVariable.of(variables, "AWS_REGION", "AWS_DEFAULT_REGION");
        if (region.isSet() && !REGION.matcher(region.value()).matches()) {
            throw new IllegalArgumentException(
                    region.name() + " is a name such as eu-west-1, not '" + region.value() + "'");
        }
        return region.isSet() ? region.value() : DEFAULT_REGION;
    }

    private static EnvironmentVariable endpoint(Map<String, String> variables) {
        EnvironmentVariable endpoint = EnvironmentVariable.of(variables, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");
        if (endpoint.isSet()
                && !(ENDPOINT.matcher(endpoint.value()).matches()
                        && URI.create(endpoint.value()).getHost() != null)) {
            // The value is not quoted, because it may contain a password.
            throw new IllegalArgumentException(
                    endpoint.name() + " must have the form https://host or http://host:port");
        }
        return endpoint;
    }

    private static AddressingStyle style(Map<String, String> variables) {
        String style =
                EnvironmentVariable.of(variables, "KV_S3_ADDRESSING_STYLE").value();
        return switch (style) {
            case "", "auto" -> AddressingStyle.AUTO;
            case "path" -> AddressingStyle.PATH;
            case "virtual" -> AddressingStyle.VIRTUAL;
            default ->
                throw new IllegalArgumentException(
                        "KV_S3_ADDRESSING_STYLE must be auto, path or virtual, not '" + style + "'");
        };
    }

    AwsCredentials key() {
        return key;
    }

    String region() {
        return region;
    }

    /** Returns the name of the variable that selects the endpoint, for error messages. */
    String endpointVariable() {
        return endpoint.name();
    }

    /**
     * Returns the base URL of a bucket, without a trailing slash.
     *
     * @throws IllegalArgumentException if virtual-hosted style is required, and the bucket and endpoint do not form a
     *     host name
     */
    URI uriOf(String bucket) {
        String base = endpoint.isSet()
                ? endpoint.value().replaceFirst("/$", "")
                : "https://s3." + region + "."
                        + PartitionMetadata.of(Region.of(region)).dnsSuffix();
        boolean isVirtualHosted = switch (style) {
            case AUTO -> !endpoint.isSet() && bucket.matches(LABEL);
            case PATH -> false;
            case VIRTUAL -> true;
        };
        if (!isVirtualHosted) {
            return URI.create(base + "/" + bucket);
        }
        if (IpLiterals.parse(URI.create(base).getHost()).isPresent()
                || !bucket.matches(LABEL + "(\\." + LABEL + ")*")) {
            throw new IllegalArgumentException(
                    "virtual-hosted style needs an endpoint with a host name, and a bucket name of"
                            + " lower-case letters, digits, dots and dashes; unset KV_S3_ADDRESSING_STYLE");
        }
        return URI.create(base.replace("://", "://" + bucket + "."));
    }

    /** @throws IllegalArgumentException if the proxy applies to the URL and its variable is malformed */
    Optional<HttpsProxy> proxyFor(URI uri) {
        return HttpsProxy.forEndpoint(uri, variables);
    }

    /**
     * Returns the certificates in {@code AWS_CA_BUNDLE}, or an empty list if that is unset or the URL does not use TLS.
     *
     * @throws IllegalArgumentException if the file cannot be read or contains no certificate
     */
    List<X509Certificate> caBundleFor(URI uri) {
        EnvironmentVariable bundle = EnvironmentVariable.of(variables, "AWS_CA_BUNDLE");
        if (!bundle.isSet() || !uri.getScheme().equals("https")) {
            return List.of();
        }
        Path file = Path.of(bundle.value());
        Disk disk = RealDisk.instance();
        try {
            if (!disk.exists(file) || disk.isDirectory(file)) {
                throw new IOException(
                        file + " is not a file; name a PEM file with the CA certificate of the object store");
            }
            return Pem.certificates(Pem.read(file, disk), file);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot use AWS_CA_BUNDLE: " + Reasons.of(e), e);
        }
    }
}
