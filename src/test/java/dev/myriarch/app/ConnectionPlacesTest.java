package dev.myriarch.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConnectionPlacesTest {
    @Test
    void connectionsNeverTakeTheLastFiles() {
        for (long files = 110; files < 30_000; files++) {
            ConnectionPlaces places = ConnectionPlaces.within(files, 18_000, 20);
            assertThat(files - places.agents() - 2L * places.others())
                    .isGreaterThanOrEqualTo(Math.min(220, files * 4 / 5));
        }
    }

    @Test
    void enoughFilesTakeNothingFromAgents() {
        assertThat(ConnectionPlaces.within(20_000, 18_000, 20))
                .isEqualTo(new ConnectionPlaces(18_000, 890));
        assertThat(ConnectionPlaces.within(1 << 20, 18_000, 20))
                .isEqualTo(new ConnectionPlaces(18_000, 2_000));
    }
}
