package kvstore.production.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.utils.FunctionalUtils;

/**
 * Rejects responses that have status 200 but no result. The SDK would accept the page of another web server as an
 * empty listing, and an empty response as a completed upload: a store may send the status before it knows the outcome.
 */
final class ResultCheck implements ExecutionInterceptor {
    private static final Pattern ERROR =
            Pattern.compile("(?s)<Error\\b.*?<Code>([^<]*)</Code>(?:.*?<Message>([^<]*)</Message>)?");

    @Override
    public Optional<InputStream> modifyHttpResponseContent(
            Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
        if (!context.httpResponse().isSuccessful() || context.request() instanceof GetObjectRequest) {
            return context.responseBody();
        }
        // Stores send whitespace to keep a slow request alive, some even before the XML declaration, where it is
        // illegal.
        String body = context.responseBody()
                .map(stream -> new String(FunctionalUtils.invokeSafely(stream::readAllBytes), UTF_8).strip())
                .orElse("");
        Matcher error = ERROR.matcher(body);
        if (error.find()) {
            throw failure(
                    context, AwsErrorDetails.builder().errorCode(error.group(1)).errorMessage(error.group(2)));
        }
        if (context.request() instanceof CompleteMultipartUploadRequest
                && !has(body, "CompleteMultipartUploadResult")) {
            throw failure(context, AwsErrorDetails.builder().errorMessage("the response has no result"));
        }
        if (context.request() instanceof ListObjectsV2Request && !has(body, "ListBucketResult")) {
            throw failure(context, AwsErrorDetails.builder().errorCode(Failures.NOT_S3));
        }
        // The SDK decodes the prefixes of a listing, which SeaweedFS does not encode. Only the keys are needed.
        String result = context.request() instanceof ListObjectsV2Request
                ? body.replaceAll("<Prefix>[^<]*</Prefix>", "")
                : body;
        return Optional.of(new ByteArrayInputStream(result.getBytes(UTF_8)));
    }

    private static boolean has(String document, String root) {
        return Pattern.compile("</" + root + ">|<" + root + "[^>]*/>")
                .matcher(document)
                .find();
    }

    private static AwsServiceException failure(Context.ModifyHttpResponse context, AwsErrorDetails.Builder details) {
        return AwsServiceException.builder()
                .statusCode(context.httpResponse().statusCode())
                .awsErrorDetails(details.sdkHttpResponse(context.httpResponse()).build())
                .build();
    }
}
