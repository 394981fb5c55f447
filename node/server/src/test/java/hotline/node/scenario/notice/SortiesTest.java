package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews;
import hotline.node.scenario.TwoNodes;
import hotline.node.succession.CarryOver;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes a sortie through its life on two real nodes. */
@GateTest
class SortiesTest {
  private static final String HAWK2 =
      "LSMP [take off 1465 ft, 300 kt, rate 3000 ft/min] to Thun [FL220] to Chur to Chur"
          + " [FL180-200, stay 40 min, 10 NM] to LSMP [FL220, land]";

  @TempDir Path folder;
  private TwoNodes line;

  @BeforeEach
  void startLine() throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  private static NoticeRequest.Declare sortie(String text) {
    return NoticeRequest.Declare.builder("transit")
        .label("HAWK2")
        .route(new NoticeRequest.Route(List.of(text), null, null, null, "+120", null, null))
        .build();
  }

  private FlightViews.Notice declare(NoticeRequest.Declare request) {
    int known = line.north().notices().notices(false).size();
    assertSucceeded(line.north().submit(request));
    line.waitUntil(
        () -> line.north().notices().notices(false).size() > known, "the flight is listed");
    return line.north().notices().notices(false).stream()
        .filter(each -> Objects.equals(each.label(), request.label()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void rotationWithTooManyStopsIsToldToDeclareItInParts() {
    String stops =
        " to LSZB [6000 ft AMSL, land 1675 ft, stay 5 min] to LSME [6000 ft AMSL, land 1400 ft,"
            + " stay 5 min]";
    String rotation =
        "LSME [take off 1400 ft, 120 kt]" + stops.repeat(20) + " to LSZB [6000 ft AMSL, land]";

    Reply reply = line.north().submit(sortie(rotation));

    assertThat(reply.code()).as(reply.sentence().toString()).isEqualTo("too-many-volumes");
    assertThat(reply.sentence().toString()).contains("256 volumes", "in parts");
  }

  @Test
  void flightWithTooManyVolumesIsToldHowManyItNeeds() {
    var volume =
        CarryOver.OpenFlight.requestFor(
                CarryOver.OpenFlight.declarationOf(declare(sortie(HAWK2))), null)
            .volumes()
            .getFirst();

    Reply reply =
        line.north()
            .submit(
                NoticeRequest.Declare.builder("transit")
                    .volumes(Collections.nCopies(257, volume))
                    .build());

    assertThat(reply.code()).isEqualTo("too-many-volumes");
    assertThat(reply.sentence().toString())
        .contains("needs 257 volumes, but the terms allow 256", "several parts");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void legsSurviveAMoveAndARestartAndDeclareTheSameVolumesAgain(boolean broad) throws IOException {
    String flight = declare(sortie(HAWK2).toBuilder().broad(broad).build()).entity();
    assertSucceeded(line.north().submit(new NoticeRequest.Shift(flight, 2_000L, 180L, null)));
    line.stop(TwoNodes.NORTH);
    line.start(TwoNodes.NORTH);

    FlightViews.Notice moved = line.findNotice(line.north(), flight);
    EnteredFlight entered = line.north().notices().enteredFlight(flight, 2).orElseThrow();
    assertThat(entered.where())
        .isEqualTo(
            "LSMP [take off 1465 ft, 300 kt, rate 3000 ft/min] to Thun [FL240] to Chur [FL240]"
                + " to Chur [FL200-FL220, stay 40 min, radius 10 NM] to LSMP [FL240, land]");
    var again = legs(entered.where(), entered);
    assertThat(declare(sortie("").toBuilder().label("HAWK3").route(again).build()).flownVolumes())
        .isEqualTo(moved.flownVolumes());
  }

  @ParameterizedTest
  @CsvSource({"false, FL220", "true, FL220", "false, 9000 ft AMSL", "true, 9000 ft AMSL"})
  void copyFromAnotherLineKeepsItsVolumesAndTheLegsThatFitThem(boolean broad, String level) {
    String flight =
        declare(sortie(HAWK2.replace("FL220", level)).toBuilder().broad(broad).build()).entity();
    assertSucceeded(line.north().submit(new NoticeRequest.Shift(flight, 500L, 60L, null)));
    FlightViews.Notice moved = line.findNotice(line.north(), flight);
    EnteredFlight entered = line.north().notices().enteredFlight(flight, 2).orElseThrow();
    NoticeRequest.Declare copy =
        CarryOver.OpenFlight.requestFor(CarryOver.OpenFlight.declarationOf(moved), null);

    FlightViews.Notice whole =
        declare(copy.toBuilder().label("WHOLE").route(legs(entered.where(), entered)).build());
    FlightViews.Notice other =
        declare(
            copy.toBuilder()
                .label("OTHER")
                .route(legs(entered.where().replace("40 min", "30 min"), entered))
                .build());

    assertThat(List.of(whole, other))
        .allMatch(each ->
            each.volumes().equals(moved.volumes())
                && each.flownVolumes().equals(moved.flownVolumes()));
    // A height above sea level is rounded when it is converted, before or after the move.
    assertThat(line.north().notices().enteredFlight(whole.entity(), 1).orElseThrow())
        .usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes(".*(floor|ceiling)Feet")
        .isEqualTo(entered);
    assertThat(line.north().notices().enteredFlight(other.entity(), 1)).isEmpty();
  }

  private static NoticeRequest.Route legs(String text, EnteredFlight entered) {
    return new NoticeRequest.Route(
        List.of(text), null, null, null, entered.start().toString(), null, null);
  }

  @Test
  void faultyTextIsRefusedWithItsCause() {
    Map.of(
            "LSMP [take off] to Thun [FL220, land]", "a speed or an arrival time",
            "LSMP [take off, 300 kt] to Thun [FL220, stay 20 min]", "a duration and a radius",
            "LSMP [take off, 300 kt] to Thun [FL220, FL230]", "repeats a detail",
            "LSMP [take off, 300 kt to Thun [FL220]", "square brackets",
            "LSMP [300 kt] to Thun [FL220, take off]", "Only the first place",
            "LSMP [take off, 300 kt] to Thun [22000]", "Point 2",
            "LSMP [take off, 300 kt, rate 5 ft/min] to Thun [FL220]", "slowest rate",
            "LSMP [take off, FL100]", "no leg in the air",
            "LSMP [take off] [FL100, stay 30 h, 5 NM]", "the terms allow")
        .forEach((text, cause) -> {
          Reply reply = line.north().submit(sortie(text));
          assertThat(reply.done()).as(text).isFalse();
          assertThat(reply.sentence().toString()).as(text).contains(cause);
        });
  }
}
