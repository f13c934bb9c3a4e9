package kvstore.course.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.admin.cluster.ClusterPicture;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the HTTP server of the cluster view without a cluster. */
@Timeout(300)
class ClusterViewTest {
    private static final ClusterPicture PICTURE = new ClusterPicture(
            List.of(new ClusterPicture.Node("<b>n1</b>", "10.0.0.1:7401", true, "0.2.0", 1, 2)),
            List.of(new ClusterPicture.Group("a", 0, 0, 7, List.of(new ClusterPicture.Copy(0, "leader", 1, 0)))),
            List.of("\"n2\" does not answer"),
            List.of());

    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void thePageLearnsWhyNoNodeAnswersAndThenGetsThePictureAgain() throws Exception {
        AtomicBoolean away = new AtomicBoolean(true);
        ClusterView.Source source = () -> {
            if (away.get()) {
                throw new IOException("no node answers");
            }
            return PICTURE;
        };
        try (ClusterView view = ClusterView.start(source, 0)) {
            assertThat(get(view.address() + "cluster").body()).contains("no node answers");

            away.set(false);

            Eventually.isTrue(() -> get(view.address() + "cluster").statusCode() == 200);
            assertThat(new Gson().fromJson(get(view.address() + "cluster").body(), ClusterPicture.class))
                    .isEqualTo(PICTURE);
        }
    }

    @Test
    void theClusterIsShownOnlyAtTheAddressThatWasPrinted() throws Exception {
        try (ClusterView view = ClusterView.start(() -> PICTURE, 0)) {
            assertThat(get(view.address()).body()).contains("A cluster at work");
            assertThat(get(URI.create(view.address()).resolve("/cluster").toString())
                            .statusCode())
                    .isEqualTo(403);
        }
    }

    @Test
    void theScriptMakesNoMarkupOfText() throws Exception {
        try (ClusterView view = ClusterView.start(() -> PICTURE, 0)) {
            assertThat(get(view.address() + "cluster.js").body())
                    .contains("textContent")
                    .doesNotContain("HTML", "document.write");
        }
    }

    private HttpResponse<String> get(String address) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(URI.create(address)).build(), HttpResponse.BodyHandlers.ofString());
    }
}
