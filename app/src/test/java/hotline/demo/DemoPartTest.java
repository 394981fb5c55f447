package hotline.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DemoPartTest {
  private static final List<String> NAMES_OF_RELEASE_0_9_0 =
      List.of(
          "collision",
          "sorties",
          "ready",
          "broad",
          "suspension",
          "tampering",
          "levels",
          "conflict",
          "stop",
          "call",
          "positions",
          "spoofing",
          "crossing",
          "busy-sky",
          "conditions",
          "warning",
          "host-down",
          "incident",
          "group",
          "cheating");

  @Test
  void everyReleasedNameStillPlaysItsPart() {
    assertThat(NAMES_OF_RELEASE_0_9_0)
        .allSatisfy(name -> {
          List<DemoPart> named =
              DemoPart.named().stream().filter(part -> part.word().equals(name)).toList();
          assertThat(DemoPart.playedFor(named)).map(DemoPart::word).contains(name);
        });
  }

  @Test
  void collisionIsPlayedWithItsEnding() {
    assertThat(DemoPart.playedFor(List.of(DemoPart.READY, DemoPart.COLLISION)))
        .containsExactly(DemoPart.COLLISION, DemoPart.PASSING, DemoPart.READY);
  }
}
