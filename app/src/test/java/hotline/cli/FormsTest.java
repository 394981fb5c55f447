package hotline.cli;

import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.input.FieldReader;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.view.FlightViews;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.console.Console;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the forms of two real nodes without a browser. Each test uses its own levels, so that the
 * tests do not conflict.
 */
@GateTest
class FormsTest {
  @TempDir static Path folder;
  private static TwoPartyLine line;
  private static LineApi northApi;
  private static LineApi southApi;

  @BeforeAll
  static void startLine() throws IOException {
    line = new TwoPartyLine(folder);
    northApi = line.startNode(line.northData).api();
    southApi = line.startNode(line.southData).api();
    line.agreeOnFirstTerms();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  /**
   * Posts a form, or sends a GET if there are no fields. Returns the page, or an empty string if
   * the form was accepted.
   */
  private static String requestPage(LineApi node, String path, String fields) {
    Map<String, List<String>> form =
        Stream.of(fields.split("&"))
            .filter(each -> !each.isEmpty())
            .map(each -> each.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> List.of(pair[1])));
    var request =
        new Pages.Request(form.isEmpty() ? "GET" : "POST", path, Map.of(), form, "t", Map.of());
    return new String(new Console(node).renderPage(request).body(), UTF_8);
  }

  private static List<String> invalidFields(String page) {
    return Pattern.compile("data-note=\"(\\w+)\" class=\"bad\"")
        .matcher(page)
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  private static FlightViews.Notice declareFlight(LineApi node, String levels) {
    String flight = "page=/notices/new&category=patrol&where=5 NM around Zurich&when=+30 for 1 h";
    assertThat(requestPage(node, "/act/notices", flight + "&label=" + levels + "&levels=" + levels))
        .isEmpty();

    return node.notices().notices(false).stream()
        .filter(each -> levels.equals(each.label()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void changesToAnOutdatedVersionAreRefused() {
    FlightViews.Notice first = declareFlight(northApi, "FL100-110");
    String entity = first.entity();
    assertThat(northApi.submit(new NoticeRequest.Shift(entity, 1_000L, null, null, 1)).done())
        .isTrue();
    var volumes = List.of(FieldReader.toExactRequestVolume(first.volumes().getFirst()));
    for (Request old :
        List.of(
            NoticeRequest.Declare.builder("patrol")
                .entity(entity)
                .volumes(volumes)
                .version(1)
                .build(),
            new NoticeRequest.Shift(entity, 1_000L, null, null, 1))) {
      assertThat(northApi.submit(old).code()).isEqualTo("version-outdated");
    }
    for (String command : List.of("end", "activate", "shift --feet 1000")) {
      assertThat(
              Cli.run("notice " + command + " --if-version 1 --data", line.northData, entity)
                  .toString())
          .contains("it is now version 2");
    }
    String form = "page=/notices/" + entity + "&version=1&";
    assertThat(requestPage(northApi, "/act/notices/" + entity + "/shift", form + "seconds=+5 min"))
        .contains("it is now version 2");
    awaitJson(
        line.southData,
        "notice list",
        all ->
            all.valueStream()
                .anyMatch(each ->
                    each.get("entity").asString().equals(entity)
                        && each.get("version").asInt() == 2));
    assertThat(
            requestPage(southApi, "/act/disputes", form + "ground=TIME&reason=r&entity=" + entity))
        .contains("it is now version 2");
    assertThat(northApi.notices().notice(entity).orElseThrow().volumes().getFirst().band().floor())
        .isEqualTo(11_000);
    assertThat(
            requestPage(
                northApi, "/act/notices/" + entity + "/state", form + "state=NONCONFORMING"))
        .isEmpty();
  }

  @Test
  void answerToAnOutdatedVersionIsRefused() {
    declareFlight(northApi, "FL200-240");
    String entity = declareFlight(southApi, "FL210-230").entity();
    awaitJson(
        line.southData,
        "conflict list",
        all -> hasElementWithField(all, "toBeAnsweredHere", "true"));
    String messageId = String.valueOf(southApi.conflicts().conflicts(false).getFirst().messageId());
    String answer = "/act/messages/" + messageId + "/answer";
    assertThat(southApi.submit(new NoticeRequest.Shift(entity, 1_000L, null, null, 1)).done())
        .isTrue();
    assertThat(requestPage(southApi, answer, "word=UNABLE&version=1"))
        .contains("it is now version 2");
    assertThat(
            Cli.run("message answer --if-version 1 --data", line.southData, messageId, "unable")
                .toString())
        .contains("it is now version 2");
    assertThat(requestPage(southApi, answer, "word=WILCO&version=2")).isEmpty();
    assertThat(requestPage(southApi, answer, "word=WILCO&version=2")).isEmpty();
    assertThat(requestPage(southApi, answer, "word=UNABLE&version=2"))
        .contains("already answered WILCO");
  }

  @Test
  void pastFlightIsRefusedUnlessEnteredLater() {
    String flight =
        "page=/notices/new&category=patrol&where=5 NM around Zurich&levels=FL010-020&when=yesterday"
            + " 03:00 for 1 h";
    String refused = requestPage(northApi, "/act/notices", flight);
    assertThat(refused).contains("This flight ended", "value=\"yesterday 03:00 for 1 h\"");
    assertThat(invalidFields(refused)).containsExactly("when");
    assertThat(requestPage(northApi, "/act/notices", flight + "&enteredLater=yes")).isEmpty();
  }

  @Test
  void amendingTheCallSignKeepsEveryVolume() {
    FlightViews.Notice one = declareFlight(northApi, "FL500-510");
    var more =
        new NoticeRequest.Volume(
            List.of("47 N 8 E"), "3 NM", "FL500", "FL510", "+90", "for 1 h", null);
    var both = List.of(FieldReader.toExactRequestVolume(one.volumes().getFirst()), more);
    assertThat(
            northApi
                .submit(
                    NoticeRequest.Declare.builder("patrol")
                        .entity(one.entity())
                        .volumes(both)
                        .build())
                .done())
        .isTrue();
    var before = northApi.notices().notice(one.entity()).orElseThrow().volumes();
    assertThat(requestPage(northApi, "/notices/" + one.entity() + "/amend", ""))
        .contains("several parts");
    assertThat(
            requestPage(
                northApi,
                "/act/notices",
                "category=patrol&label=NEW&version=2&entity=" + one.entity()))
        .isEmpty();
    assertThat(northApi.notices().notice(one.entity()).orElseThrow().volumes())
        .hasSize(2)
        .isEqualTo(before);
  }

  @Test
  void allErrorsAreShownAtTheirFieldsAtOnce() {
    assertThat(
            invalidFields(
                requestPage(
                    northApi,
                    "/act/notices",
                    "page=/notices/new&category=patrol&where=1,926 km around"
                        + " Zurich&levels=FL100&when=soon")))
        .containsExactly("where", "levels", "when");
    assertThat(
            invalidFields(
                requestPage(
                    northApi,
                    "/act/offers",
                    "page=/status&form=offer&lapses=x&floor1=FL100&times2=night")))
        .containsExactly("lapses", "ceiling1", "times2");
    assertThat(
            invalidFields(
                requestPage(
                    northApi,
                    "/act/status",
                    "page=/status&form=other-status&state=SUSPENDED&effective=x&condition=only words")))
        .containsExactly("effective", "condition");
    assertThat(
            invalidFields(
                requestPage(northApi, "/act/incidents", "page=/incidents&form=/act/incidents")))
        .containsExactlyInAnyOrder("title", "from", "to", "words");
    for (String kind : List.of("/incidents", "/breaches")) {
      String typed =
          "&title=t&party=south&words=My long account.&from=x&to=y&position=Xqzzy&floor=10.000"
              + " ft&ceiling=z";
      String responsePage =
          requestPage(northApi, "/act" + kind, "page=" + kind + "&form=/act" + kind + typed);
      assertThat(invalidFields(responsePage))
          .contains("from", "to", "position", "floor", "ceiling");
      assertThat(responsePage).contains("My long account.");
    }
  }

  @Test
  void staleFormDoesNotOverwriteTheAircraftIdentifiers() {
    String form = "/act/notices/" + declareFlight(northApi, "FL300-310").entity() + "/flown-by";
    String responsePage = "page=" + form.replaceAll("/act|/flown-by", "") + "&form=" + form;
    assertThat(
            invalidFields(requestPage(northApi, form, responsePage + "&address=xyz&squawk=7700")))
        .containsExactly("address", "squawk");
    assertThat(requestPage(northApi, form, "was=[]&squawk=4711")).isEmpty();
    assertThat(requestPage(northApi, form.replaceAll("/act|/flown-by", ""), ""))
        .contains("value=\"4711\"");
    assertThat(requestPage(northApi, form, "was=[]&callsign=ABC1"))
        .contains("another aircraft meanwhile");
  }

  @Test
  void formValidationSendsNoMessage() {
    assertThat(
            requestPage(northApi, "/act/check", "checked=/act/messages&kind=STOP&position=zurich"))
        .contains("Zurich, 47°27.5");
    assertThat(northApi.messages().messages(100)).noneMatch(MessagingViews.Message::urgent);
  }

  @Test
  void staleFormCannotUndoASuspension() {
    String form =
        "page=/status&form=other-status&after=none&scope-category=transit&zone1=east&state=";
    assertThat(requestPage(northApi, "/act/status", form))
        .as("no state is chosen")
        .contains("Refused");
    assertThat(northApi.partyStatus().statusDeclarations()).isEmpty();
    assertThat(requestPage(northApi, "/act/status", form + "SUSPENDED")).isEmpty();
    assertThat(northApi.partyStatus().statusDeclarations().getFirst().condition())
        .isEqualTo(new Views.Condition("", List.of(new Views.Condition.Rule(null, "east"))));
    assertThat(requestPage(northApi, "/act/status", form + "IN_FORCE"))
        .contains("changed the status in the meantime");
    String fresh =
        form.replace("none", northApi.partyStatus().statusDeclarations().getFirst().statementId());
    assertThat(requestPage(northApi, "/act/status", fresh + "IN_FORCE")).isEmpty();
  }

  @Test
  void otherPartySeesNoExactPositionDerivedFromCells() {
    String entity = declareFlight(northApi, "FL400-410").entity();
    awaitJson(line.southData, "notice list", all -> hasElementWithField(all, "entity", entity));
    assertThat(requestPage(northApi, "/notices/" + entity, "")).contains("centre: Zurich");
    assertThat(requestPage(southApi, "/notices/" + entity, ""))
        .containsPattern("somewhere within the shaded area, 0 to \\d+ NM from Zurich")
        .contains("class=\"area fill-n\"")
        .doesNotContain("centre:")
        .doesNotContainPattern("name=\"position\" value=\"[^\"]");
  }
}
