package kvstore.course.compare.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class EventMarkerTest {
    @Test
    void neighboursAreOneMarkAndKeepTheirCountAndTheirTime() {
        List<EventMarker> joined = EventMarker.joined(List.of(
                EventMarker.of(EventMarker.Kind.STALL, 12, 14),
                EventMarker.of(EventMarker.Kind.STALL, 10, 11),
                EventMarker.of(EventMarker.Kind.FLUSH, 11, 12),
                EventMarker.of(EventMarker.Kind.STALL, 20, 21)));

        assertThat(joined)
                .containsExactly(
                        EventMarker.of(EventMarker.Kind.FLUSH, 11, 12),
                        new EventMarker(EventMarker.Kind.STALL, 10, 14, 2, 3),
                        EventMarker.of(EventMarker.Kind.STALL, 20, 21));
    }
}
