package hotline.node.scenario.message;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.KeepOutRequest.KeepOutVolume;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.KeepOutViews.KeepOut;
import hotline.api.view.KeepOutViews.KeepOutCheck;
import hotline.api.view.KeepOutViews.KeepOutShape;
import hotline.api.view.LineMode;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.OpenItems;
import hotline.api.view.PartyState;
import hotline.connectors.picture.MapFeatures;
import hotline.line.body.Address;
import hotline.line.body.Kind;
import hotline.node.base.CheckLimits;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.SouthStatements;
import hotline.node.scenario.TwoNodes;
import hotline.record.statement.Mode;
import hotline.testkit.GateTest;
import hotline.testkit.RatisInGate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests keep-outs between two real nodes. South sends them. */
@GateTest
@RatisInGate
class KeepOutTest {
  @TempDir private Path folder;

  private static KeepOutVolume circle(String centre, @Nullable String end) {
    return new KeepOutVolume(List.of(centre), "20 NM", "GND", "FL250", null, end, null);
  }

  private static String submit(LineApi node, Request request) {
    return Objects.requireNonNull(assertSucceeded(node.submit(request)).id());
  }

  private static String send(TwoNodes line, KeepOutVolume volume) {
    String id = submit(line.south(), new KeepOutRequest.SendKeepOut(volume, null));
    line.waitUntil(() -> line.north().messages().message(id).isPresent(), "it arrives");
    return id;
  }

  private static List<KeepOut> keepOuts(LineApi node) {
    return node.keepOuts().keepOutsInEffect();
  }

  private static void awaitKeepOuts(TwoNodes line, String... ids) {
    for (LineApi node : List.of(line.north(), line.south())) {
      line.waitUntil(
          () -> keepOuts(node).stream().map(KeepOut::id).toList().equals(List.of(ids)),
          "exactly these keep-outs are in effect");
    }
  }

  private static List<TodoItem> items(LineApi node, ItemKind kind) {
    return node.todo().readList(TodoApi.Patience.LONG).items().stream()
        .filter(each -> each.kind() == kind)
        .toList();
  }

  private static List<String> openIds(LineApi node) {
    return node.messages().openMessages().stream().map(MessagingViews.Message::id).toList();
  }

  private static void declare(TwoNodes line, String label, String centre, int floorFt) {
    var volumes = line.circleNotice(centre, "2 NM", floorFt, 10).volumes();
    assertSucceeded(
        line.north()
            .submit(
                NoticeRequest.Declare.builder("transit").label(label).volumes(volumes).build()));
  }

  @Test
  void receiverSeesItsAffectedFlightsDuringASuspensionUntilThePeriodIsOver() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      declare(line, "INSIDE", "47.1 N 8.3 E", 18_000);
      declare(line, "ABOVE", "47.1 N 8.3 E", 26_000);
      declare(line, "BESIDE", "46 N 8.3 E", 18_000);
      submit(line.south(), new StatusRequest.State(PartyState.SUSPENDED, null, null, "No."));
      assertSucceeded(line.north().submit(new RecordRequest.Sequencer(false)));

      String id = send(line, circle("47.05 N 8.3 E", "for 40 min"));

      assertThat(keepOuts(line.north()).getFirst().flights()).containsExactly("INSIDE");
      assertThat(keepOuts(line.south()).toString()).doesNotContain("INSIDE");
      line.waitUntil(() -> !items(line.north(), ItemKind.STOP).isEmpty(), "it is listed");
      TodoItem alarm = items(line.north(), ItemKind.STOP).getFirst();
      assertThat(alarm.sounds()).isTrue();
      assertThat(alarm.title().toString()).matches("Keep-out \\d{4} from South, near .+");

      submit(line.north(), new MessageRequest.Answer(id, AnswerWord.WILCO, null));
      line.waitUntil(() -> hasOneItem(line.north(), TodoItem.Rank.STOP), "it remains a card");
      assertThat(items(line.north(), ItemKind.STOP)).isEmpty();
      line.waitUntil(() -> hasOneItem(line.south(), TodoItem.Rank.STANDING), "it is one line");

      assertSucceeded(line.north().submit(new KeepOutRequest.CheckKeepOut(id, false, "Ann")));
      line.stop(NORTH);
      line.start(NORTH);
      assertThat(keepOuts(line.north()).getFirst())
          .returns(KeepOutCheck.STOPPED, KeepOut::check)
          .returns(null, KeepOut::flights)
          .matches(each -> each.summary().toString().contains("Ann has stopped"));
      assertSucceeded(line.north().submit(new KeepOutRequest.CheckKeepOut(id, true, "Ann")));
      assertThat(keepOuts(line.north()).getFirst().flights()).containsExactly("INSIDE");

      line.advanceClockMinutes(45);
      line.waitUntil(
          () -> keepOuts(line.north()).getFirst().check() == KeepOutCheck.OVER, "it is over");
      line.waitUntil(
          () -> items(line.south(), ItemKind.KEEP_OUT_OVER).stream().anyMatch(TodoItem::sounds),
          "the sender is asked to lift it");
    }
  }

  private static boolean hasOneItem(LineApi node, TodoItem.Rank rank) {
    return items(node, ItemKind.KEEP_OUT).stream()
        .map(TodoItem::rank)
        .toList()
        .equals(List.of(rank));
  }

  @Test
  void eachVersionSoundsOnceAndOneLiftingEndsThemAll() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start()) {
      String first = send(line, circle("47 N 8 E", null));
      String current = first;
      for (int i = 1; i <= 6; i++) {
        current =
            submit(
                line.south(), new KeepOutRequest.ChangeKeepOut(current, circle("47 N 9 E", null)));
        awaitKeepOuts(line, current);
        assertThat(line.north().line().unacceptedAlarms()).isOne();
      }
      assertThat(
              line.south()
                  .submit(new KeepOutRequest.ChangeKeepOut(first, circle("47 N 9 E", null)))
                  .code())
          .isEqualTo("keep-out-unknown");
      line.stop(NORTH);
      line.start(NORTH);
      line.waitUntil(() -> line.north().messages().openItems().floods().isEmpty(), "no flood");
      assertThat(openIds(line.north())).containsExactly(current);

      String lifting = submit(line.south(), new MessageRequest.Lift(first));

      awaitKeepOuts(line);
      line.waitUntil(() -> openIds(line.north()).equals(List.of(lifting)), "one lifting is open");
      assertThat(line.north().messages().messages(100))
          .filteredOn(each -> each.kind() == MessageKind.STOP)
          .hasSize(7)
          .allMatch(each -> each.understood().lifted() != null);
    }
  }

  @Test
  void onlyAChangeByTheSameSenderToTheSameAddresseesReplacesAKeepOut() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String id = send(line, circle("47 N 8 E", null));
      String stop = submit(line.south(), MessageRequest.Send.toAll(MessageKind.STOP, null, null));
      String text = line.north().messages().message(id).orElseThrow().text();
      String change = text + " Replaces [" + id + "].";

      for (LineApi node : List.of(line.north(), line.south())) {
        String typed = submit(node, MessageRequest.Send.toAll(MessageKind.STOP, change, "en"));
        assertThat(node.messages().message(typed).orElseThrow().understood().keepOut()).isNull();
      }
      deliver(line, 900, List.of(new Address(NORTH, Optional.empty())), change);
      deliver(line, 901, List.of(), text + " Replaces [" + stop + "].");

      assertThat(keepOuts(line.north())).hasSize(3).anyMatch(each -> each.id().equals(id));
      line.waitUntil(() -> openIds(line.north()).contains(stop), "the plain STOP is in effect");
    }
  }

  @Test
  void changeKeepsItsNameAndReportsWhatItNoLongerProtects() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String first = send(line, circle("47.05 N 8.3 E", "2 h"));
      String name = Objects.requireNonNull(keepOuts(line.south()).getFirst().area().label().name());
      submit(line.north(), new MessageRequest.Answer(first, AnswerWord.WILCO, null));
      KeepOutVolume shorter = circle("47.05 N 8.3 E", "40 min");
      assertThat(line.south().submit(new KeepOutRequest.ChangeKeepOut(first, shorter, true)).code())
          .isEqualTo("keep-out-reduced");
      Reply second = line.south().submit(new KeepOutRequest.ChangeKeepOut(first, shorter));
      assertThat(second.sentence().toString()).contains("No longer protected: the time after");
      String third =
          submit(
              line.south(),
              new KeepOutRequest.ChangeKeepOut(
                  Objects.requireNonNull(second.id()), circle("47.05 N 8.3 E", "1 h"), true));
      awaitKeepOuts(line, third);
      line.stop(NORTH);
      line.start(NORTH);

      String title = "Changed: Keep-out " + name + " from South, near Luzern";
      line.waitUntil(
          () ->
              items(line.north(), ItemKind.STOP).stream()
                  .anyMatch(each -> each.title().toString().equals(title)),
          "the alarm is labelled");
      assertThat(keepOuts(line.north()).getFirst().area().label().change())
          .as("the change since the version that North answered")
          .asString()
          .contains("the time after");
    }
  }

  @Test
  void versionsThatArriveInReverseOrderSoundAndNeverHaveAnotherName() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String first = send(line, circle("47 N 8 E", null));
      String name = Objects.requireNonNull(keepOuts(line.south()).getFirst().area().label().name());
      String text = line.north().messages().message(first).orElseThrow().text();
      var second =
          SouthStatements.signUrgentMessage(
              line, 900, Kind.STOP, List.of(), text + " Replaces [" + first + "].");
      deliver(line, 901, List.of(), text + " Replaces [" + second.id() + "].");
      assertThat(line.north().line().unacceptedAlarms()).isEqualTo(2);
      assertThat(keepOuts(line.north()))
          .map(each -> Objects.toString(each.area().label().name(), ""))
          .containsExactlyInAnyOrder(name, "");

      assertThat(line.peerEndpoints(NORTH).post(PeerEndpoints.Call.URGENT, second.bytes()).status())
          .isEqualTo(204);
      assertThat(keepOuts(line.north()))
          .hasSize(1)
          .allMatch(each -> name.equals(each.area().label().name()));
    }
  }

  private static void deliver(TwoNodes line, long sequence, List<Address> to, String text)
      throws IOException {
    byte[] bytes = SouthStatements.signUrgentMessage(line, sequence, Kind.STOP, to, text).bytes();
    assertThat(line.peerEndpoints(NORTH).post(PeerEndpoints.Call.URGENT, bytes).status())
        .isEqualTo(204);
  }

  @Test
  void oneLiftingEndsAStopWithItsDetailsAndNoOtherStop() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start()) {
      var plain = MessageRequest.Send.toAll(MessageKind.STOP, null, null);
      String stop = submit(line.south(), plain);
      String other = submit(line.south(), plain);
      String details =
          submit(line.south(), new MessageRequest.AddDetails(stop, "Here", "47 N 8 E", null, null));
      line.waitUntil(() -> openIds(line.north()).size() == 3, "all three are in effect");

      String lifting = submit(line.south(), new MessageRequest.Lift(details));

      line.waitUntil(
          () -> openIds(line.north()).equals(List.of(other, lifting)), "both are lifted");
      assertThat(line.north().messages().message(lifting).orElseThrow().understood().lifts())
          .isEqualTo(stop);
    }
  }

  @Test
  void liftingThatOnlyClaimsToAccompanyAnotherIsListed() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start()) {
      String stop = submit(line.south(), MessageRequest.Send.toAll(MessageKind.STOP, null, null));
      String text =
          "LIFTED: our STOP of 2026-01-01T00:00:00Z no longer stands, like the others that belong"
              + " to it. ["
              + stop
              + "]";

      String lifting =
          submit(line.south(), MessageRequest.Send.toAll(MessageKind.WARNING, text, null));

      line.waitUntil(() -> openIds(line.north()).equals(List.of(lifting)), "it is listed");
    }
  }

  @Test
  void floodOfKeepOutsIsBoundedAndDoesNotAbsorbAPlainStop() throws Exception {
    try (TwoNodes line = new TwoNodes(folder)) {
      line.limits = new CheckLimits(20, 100, 200, 2_000, 5_000, 12);
      line.start().agreeOnTerms();
      String stop = submit(line.south(), MessageRequest.Send.toAll(MessageKind.STOP, null, null));
      for (int i = 0; i < 22; i++) {
        send(line, circle("47 N " + i + " E", null));
      }

      line.waitUntil(
          () -> {
            OpenItems open = line.north().messages().openItems();
            return open.floods().stream().map(OpenItems.Flood::count).toList().equals(List.of(22L))
                && open.messages().stream().map(each -> each.id()).toList().equals(List.of(stop));
          },
          "the keep-outs form a row of their own");
      assertThat(line.north().line().unacceptedAlarms()).isEqualTo(23);
      assertThat(keepOuts(line.north()))
          .filteredOn(each -> each.check() == KeepOutCheck.TOO_MANY)
          .hasSize(2);
      line.waitUntil(
          () -> items(line.north(), ItemKind.KEEP_OUTS_UNCHECKED).size() == 1, "the list says so");
      assertThat(items(line.north(), ItemKind.STOP).getFirst().statementId()).isEqualTo(stop);
    }
  }

  @Test
  void closedRecordNeverReportsThatNoFlightIsAffected() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.awaitAllEntriesConfirmedAtSouth();
      line.stop(NORTH);
      try (Stream<Path> files = Files.walk(line.dataFolder(NORTH).resolve("record/tile/0"))) {
        for (Path tile : files.filter(Files::isRegularFile).toList()) {
          byte[] bytes = Files.readAllBytes(tile);
          bytes[0] ^= 1;
          Files.write(tile, bytes);
        }
      }
      assertThat(line.start(NORTH).api().urgentOnly()).isPresent();

      send(line, circle("47 N 8 E", null));

      assertThat(keepOuts(line.north()).getFirst())
          .returns(KeepOutCheck.RECORD_CLOSED, KeepOut::check)
          .returns(null, KeepOut::flights);
      submit(line.north(), new KeepOutRequest.SendKeepOut(circle("46 N 8 E", null), null));
      line.waitUntil(() -> keepOuts(line.south()).size() == 2, "one can be sent as well");
    }
  }

  @Test
  void keepOutOfAnExerciseIsNotInEffectAtALiveNode() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.stop(SOUTH);
      line.southMode = Mode.EXERCISE;
      line.start(SOUTH);

      send(line, circle("47 N 8 E", null));

      assertThat(keepOuts(line.south())).hasSize(1);
      assertThat(keepOuts(line.north())).isEmpty();
    }
  }

  @Test
  void areasAreTypedLikeAFlightAndInvalidOnesAreRefused() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      List<String> corners = List.of("47 N 8 E", "47 N 9 E", "46.5 N 8.5 E");
      assertThat(shapeOf(line, List.of("20 NM around Zurich"), null))
          .isEqualTo(KeepOutShape.CIRCLE);
      assertThat(shapeOf(line, List.of("Zurich to 40 N 20 E"), null))
          .isEqualTo(KeepOutShape.CORRIDOR);
      assertThat(shapeOf(line, corners, "3 NM")).isEqualTo(KeepOutShape.CORRIDOR);
      assertThat(shapeOf(line, corners, null)).isEqualTo(KeepOutShape.POLYGON);
      List<String> thirteen =
          Stream.iterate(0, i -> i + 1).limit(13).map(i -> "47 N " + i + " E").toList();

      for (KeepOutVolume invalid :
          List.of(
              new KeepOutVolume(List.of(), null, null, null, null, null, null),
              new KeepOutVolume(List.of("Zurich"), null, null, null, null, null, null),
              new KeepOutVolume(thirteen, "1 NM", null, null, null, null, null),
              new KeepOutVolume(corners, "200 NM", null, null, null, null, null),
              new KeepOutVolume(corners, null, "FL200", "FL100", null, null, null),
              new KeepOutVolume(
                  corners, null, null, null, "2020-01-01T10:00Z", "2020-01-01T11:00Z", null))) {
        assertThat(line.south().submit(new KeepOutRequest.SendKeepOut(invalid, null)).code())
            .as("%s", invalid)
            .isEqualTo("not-understood");
      }
      assertThat(line.south().messages().messages(10)).isEmpty();
    }
  }

  @Test
  void areasAtTheAntimeridianAndThePoleAreCheckedAndDrawn() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      declare(line, "DATELINE", "10 N 179.9 W", 18_000);
      declare(line, "POLE", "89.8 N 100 E", 18_000);

      assertAffects(line, "DATELINE", "30 NM", "10 N 179.9 E");
      assertAffects(line, "DATELINE", null, "9 N 179 E", "9 N 179 W", "12 N 180 E");
      assertAffects(line, "DATELINE", "5 NM", "10 N 176 E", "10 N 176 W", "10 N 176 E");
      assertAffects(line, "POLE", "5000 km", "90 N 0 E");
      assertAffects(line, "POLE", null, "80 N 0 E", "80 N 120 E", "80 N 120 W");
      assertAffects(line, "POLE", "20 NM", "85 N 0 E", "85 N 180 E");
    }
  }

  private static void assertAffects(
      TwoNodes line, String flight, @Nullable String radius, String... points) {
    String id =
        send(line, new KeepOutVolume(List.of(points), radius, null, null, null, null, null));
    KeepOut keepOut =
        keepOuts(line.north()).stream()
            .filter(each -> each.id().equals(id))
            .findFirst()
            .orElseThrow();
    assertThat(keepOut.flights()).as("%s", List.of(points)).containsExactly(flight);
    assertThat(MapFeatures.featureOfKeepOut(keepOut, LineMode.LIVE).geometry().getArea())
        .isPositive();
  }

  private static KeepOutShape shapeOf(TwoNodes line, List<String> where, @Nullable String radius) {
    var volume = new KeepOutVolume(where, radius, null, null, null, null, null);
    var preview =
        line.south().keepOuts().previewKeepOut(new KeepOutRequest.SendKeepOut(volume, null));
    assertThat(preview.text()).contains("GND to UNL").endsWith("until lifted.");
    return preview.area().shape();
  }
}
