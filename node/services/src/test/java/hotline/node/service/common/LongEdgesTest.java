package hotline.node.service.common;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Outline;
import hotline.airspace.Position;
import java.util.List;
import org.junit.jupiter.api.Test;

class LongEdgesTest {
  @Test
  void narrowOutlineKeepsItsGreatCircles() {
    Outline strip =
        new Outline(
            List.of(
                Position.ofDegrees(60, 0),
                Position.ofDegrees(60, 8),
                Position.ofDegrees(60.02, 8),
                Position.ofDegrees(60.02, 0)));
    Position onGreatCircle = Position.ofDegrees(60.07, 4);
    assertThat(strip.contains(onGreatCircle)).isTrue();

    Outline enlarged = LongEdges.enlarge(strip);

    assertThat(enlarged.contains(onGreatCircle)).isTrue();
    assertThat(enlarged.contains(Position.ofDegrees(60.001, 4))).isTrue();
  }
}
