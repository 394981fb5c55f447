package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.page.Pages;
import hotline.api.request.MessageRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessagingViews;
import hotline.api.view.OfferState;
import hotline.api.view.Views;
import hotline.console.record.SpokenCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the content of the pages, the effect of their forms and the session state, using a fake
 * line.
 */
class ConsoleTest {
  private final FakeLine line = new FakeLine();
  private final Console console = new Console(line);

  private static String bodyOf(Pages.Response response) {
    return new String(response.body(), StandardCharsets.UTF_8);
  }

  private Pages.Response getPage(String address) {
    int query = address.indexOf('?');
    Map<String, List<String>> parameters = new LinkedHashMap<>();
    if (query >= 0) {
      for (String one : address.substring(query + 1).split("&", -1)) {
        String[] pair = one.split("=", 2);
        parameters.put(pair[0], List.of(pair[1]));
      }
    }
    String path = query < 0 ? address : address.substring(0, query);
    return console.renderPage(
        new Pages.Request("GET", path, parameters, Map.of(), "token", Map.of()));
  }

  private Pages.Response postForm(String path, String... fields) {
    Map<String, List<String>> form = new LinkedHashMap<>();
    for (int i = 0; i < fields.length; i += 2) {
      form.computeIfAbsent(fields[i], _ -> new ArrayList<>()).add(fields[i + 1]);
    }
    return console.renderPage(new Pages.Request("POST", path, Map.of(), form, "token", Map.of()));
  }

  private String lastCall() {
    return line.receivedRequests.getLast();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/status",
        "/terms",
        "/help",
        "/help/card",
        "/start",
        "/record",
        "/watch",
        "/paper",
        "/notices/new",
        "/messages/new",
        "/notices/N-0412",
        "/notices/S-0288",
        "/notices/N-0412/amend",
        "/record?from=0",
        "/messages",
        "/flights?q=rescue"
      })
  void everyPageIsSelfContained(String address) {
    Pages.Response response = getPage(address);
    String page = bodyOf(response);
    assertThat(response.status()).isEqualTo(200);
    assertThat(page)
        .startsWith("<!doctype html>\n<html lang=\"en\" dir=\"ltr\">")
        .contains("id=\"main\"");
    assertThat(page)
        .doesNotContain(" style=", " onclick", "javascript:", "http://", "https://", "null");
    assertThat(countOccurrences(page, "<form")).isEqualTo(countOccurrences(page, "</form>"));
    assertThat(countOccurrences(page, "method=\"post\""))
        .isEqualTo(countOccurrences(page, "name=\"csrf\" value=\"token\""));
    assertThat(bodyOf(getPage(address))).isEqualTo(page);
  }

  @Test
  void topBarShowsEachPartysStatusIncludingUnknown() {
    line.setPartyStatus("south", "UNKNOWN", null, "");
    String page = bodyOf(getPage("/"));
    assertThat(page.indexOf("id=\"handover\"")).isBetween(0, page.indexOf("data-p=\"S\">South"));
    assertThat(page).contains("South</span> No status set");
    line.setPartyStatus("south", "SUSPENDED", null, "why");
    assertThat(bodyOf(getPage("/"))).contains("South</span> Suspended");
  }

  @Test
  void topBarShowsTheRoundTripOnlyWhenItIsSlow() {
    assertThat(bodyOf(getPage("/"))).doesNotContain("round trip");
    line.parties.replaceAll(party -> party.own() ? party : party.withSlowRoundTrip(1_240));
    assertThat(bodyOf(getPage("/"))).containsPattern("round trip (<[^>]*>)*1\\.2(<[^>]*>)* s");
  }

  @Test
  void everyPageHasStopButton() {
    for (String address :
        List.of("/", "/status", "/terms", "/record", "/notices/new", "/nowhere")) {
      assertThat(bodyOf(getPage(address)))
          .contains("action=\"/act/urgent\"", "name=\"do\" value=\"STOP\"", "value=\"DISTRESS\"");
    }
    Pages.Response sent = postForm("/act/urgent", "do", "STOP");
    assertThat(sent.status()).isEqualTo(303);
    assertThat(lastCall()).startsWith("Send[kind=STOP, to=[], text=null");
    assertThat(bodyOf(getPage(java.util.Objects.requireNonNull(sent.location()))))
        .contains("id=\"sh\">STOP NOT DELIVERED. Call South now.", "tel:+41225550142");
  }

  @Test
  void incomingStopIsListedFirstAndCanBeAcknowledgedAndAnswered() {
    line.addMessage(SampleMessages.incomingStop());
    assertThat(bodyOf(getPage("/")))
        .containsSubsequence("alert\">STOP from South", "Question from South");
    String id = Samples.statementId(94);
    postForm("/act/messages/" + id + "/accept", "post", "ops", "officer", "M. Okafor");
    assertThat(lastCall()).isEqualTo(new MessageRequest.Accept(id, "ops", "M. Okafor").toString());
    String page = bodyOf(getPage("/messages/" + id));
    assertThat(page)
        .contains("Acknowledged by M. Okafor. Not answered yet.")
        .doesNotContain("checked");
    postForm("/act/messages/" + id + "/answer", "word", "WILCO", "text", "turning north");
    assertThat(bodyOf(getPage("/messages/" + id))).contains("Answered: WILCO");
  }

  @Test
  void acknowledgingNeedsNoNameWhenNobodyIsOnWatch() {
    assertThat(bodyOf(getPage("/"))).contains("name=\"officer\" value=\"M. Okafor\"");
    line.vacatePost("ops");
    assertThat(bodyOf(getPage("/")))
        .contains("Nobody has the watch", "/accept")
        .doesNotContain(" required");
  }

  @Test
  void displayReceiptIsSubmittedOnlyAfterPageIsSent() {
    line.addMessage(SampleMessages.incomingStop());
    Pages.Response response = getPage("/");
    assertThat(line.receivedRequests).isEmpty();
    response.afterSent().run();
    assertThat(line.receivedRequests)
        .containsExactly(new MessageRequest.Displayed(Samples.statementId(94), "ops").toString());
    getPage("/").afterSent().run();
    assertThat(line.receivedRequests).hasSize(1);
  }

  @Test
  void autoReloadIsDisabledOnPagesWithTextInput() {
    String reload = "<noscript><meta http-equiv=\"refresh\" content=\"5\"></noscript>";
    line.addMessage(SampleMessages.incomingStop());
    assertThat(bodyOf(getPage("/"))).contains(reload);
    assertThat(bodyOf(getPage("/messages/" + Samples.statementId(94)))).contains(reload);
    postForm("/act/messages/" + Samples.statementId(94) + "/accept", "post", "ops", "officer", "A");
    assertThat(bodyOf(getPage("/messages/" + Samples.statementId(94)))).doesNotContain("refresh");
    for (String address : List.of("/status", "/notices/new", "/messages/new", "/watch", "/terms")) {
      assertThat(bodyOf(getPage(address))).doesNotContain("refresh");
    }
  }

  @Test
  void noticePageListsTheAgreedLinesItCrosses() {
    line.notices.replaceAll(one -> one.own() ? Samples.withRiverCrossing(one) : one);
    assertThat(getPage("/notices/" + Samples.entityId(412)).body())
        .asString(StandardCharsets.UTF_8)
        .contains("Agreed line", "crosses the river: 10 min notice required, 4 min given (late)");
  }

  @Test
  void refusedFormKeepsItsInput() {
    line.forcedRefusal =
        Reply.refused("position-malformed", "Line 1 is no position; write N 47 30.0 E 008 20.0.");
    Pages.Response response =
        postForm(
            "/act/notices",
            "page",
            "/notices/new",
            "category",
            "rescue",
            "label",
            "REGA <7>",
            "where",
            "5 NM around here\nthere",
            "levels",
            "FL1OO – FL120",
            "when",
            "+20min – +40min");
    String page = bodyOf(response);
    assertThat(response.status()).isEqualTo(422);
    assertThat(page)
        .contains(
            "Refused", "Line 1 is no position; write N 47 30.0 E 008 20.0.", "position-malformed")
        .contains(
            "value=\"REGA &lt;7&gt;\"",
            "here\nthere</textarea>",
            "value=\"FL1OO",
            "5 NM around here")
        .contains("<option value=\"rescue\" selected>");
    Pages.Response offer =
        new ConsoleClient(line)
            .postForm(
                "/act/offers", "page=/status&form=offer&words=come back&lapses=soon&zone2=z-alps");
    assertThat(bodyOf(offer))
        .contains("come back</textarea>", "value=\"soon\"", "value=\"z-alps\" selected");
    assertThat(countOccurrences(bodyOf(offer), "come back")).isEqualTo(1);
  }

  @Test
  void declareFormSubmitsTypedValuesUnchanged() {
    postForm(
        "/act/notices",
        "category",
        "patrol",
        "label",
        "",
        "where",
        " N 47 E 8 \n\nN 48 E 8",
        "levels",
        "FL100 – FL120",
        "when",
        "a – b",
        "answers",
        "");
    assertThat(lastCall())
        .isEqualTo(
            "Declare[entity=null, category=patrol, label=null, volumes=[Volume[outline=[N 47 E 8, N"
                + " 48 E 8], radius=null, floor=FL100, ceiling=FL120, start=a, end=b, path=null]],"
                + " answers=null, release=[], version=null, enteredLater=false, route=null,"
                + " members=null, broad=null, privateVolumes=null,"
                + " continuation=null, meets=null]");
  }

  @Test
  void statusOfferAndTermsFormsSubmitTheirRequests() {
    postForm(
        "/act/status",
        "form",
        "status",
        "state",
        "SUSPENDED",
        "words",
        "after an incident",
        "do",
        "confirm",
        "category1",
        "rescue",
        "zone1",
        "",
        "condition",
        "rescue only");
    assertThat(lastCall())
        .isEqualTo(
            "State[state=SUSPENDED, effective=null, condition=Condition[words=rescue only,"
                + " rules=[Rule[category=rescue, zone=null, times=null, floor=null,"
                + " ceiling=null]]], words=after an incident, scope=null, after=null]");
    postForm("/act/offers", "form", "offer", "words", "w", "lapses", "90");
    assertThat(lastCall())
        .isEqualTo(
            "Offer[condition=null, words=w, lapsesInSeconds=5400, counters=null, scope=null]");
    line.addOffer(Samples.offer());
    assertThat(bodyOf(getPage("/status"))).contains("Silence is not acceptance.");
    postForm(
        "/act/offers/" + Samples.statementId(99) + "/{verb}",
        "verb",
        "refuse",
        "reason",
        "not yet");
    assertThat(lastCall())
        .isEqualTo("Decide[offer=" + Samples.statementId(99) + ", verb=REFUSE, reason=not yet]");
    postForm("/act/terms/abc/sign", "reason", "");
    assertThat(lastCall()).isEqualTo("Decide[hash=abc, verb=SIGN, reason=null, scope=null]");
  }

  @Test
  void takingTheWatchStoresThePostInTheSession() {
    Pages.Response taken = postForm("/act/watch/ops/take", "officer", " B. Lindqvist ");
    assertThat(taken.keep()).containsEntry("post", "ops");
    assertThat(lastCall()).isEqualTo("Take[post=ops, officer=B. Lindqvist, read=false]");
    postForm("/act/watch/ops/handover", "toOfficer", "C", "openItems", "1", "openItems", "2");
    assertThat(lastCall())
        .isEqualTo("HandOver[post=ops, toOfficer=C, openItems=[1, 2], note=null]");
  }

  @Test
  void foundShiftIsOfferedButNotSubmitted() {
    Pages.Response found = postForm("/act/notices/" + Samples.entityId(412) + "/find-shift");
    Pages.Request next =
        new Pages.Request("GET", "/notices/N-0412", Map.of(), Map.of(), "token", found.keep());
    assertThat(bodyOf(console.renderPage(next))).contains("Move it 1000 ft up", "name=\"answers\"");
    postForm("/act/notices/x/shift", "feet", "−500", "seconds", "", "answers", "");
    assertThat(lastCall())
        .isEqualTo(
            "Shift[entity=x, verticalFeet=-500, seconds=null, answers=null, version=null,"
                + " onlyIfClear=null]");
    postForm("/act/notices/x/shift", "feet", "500", "seconds", "60", "onlyIfClear", "yes");
    assertThat(lastCall()).contains("verticalFeet=500, seconds=60", "onlyIfClear=true");
    assertThat(postForm("/act/notices/x/shift", "feet", "", "seconds", "").status()).isEqualTo(422);
  }

  @Test
  void nodeWarningsAreListedOnTheHomeAndRecordPages() {
    line.warnings.add(
        new Views.Trouble(Samples.NOW, "disk-full", "The disk is full: free some space."));
    assertThat(bodyOf(getPage("/")))
        .contains("The disk is full", "The disk is full: free some space.");
    assertThat(bodyOf(getPage("/record"))).contains("disk-full");
  }

  @Test
  void untrustedTextIsEscapedOnEveryPage() {
    String untrusted = "</textarea></script><img src=x onerror=alert(1)>\u202e\u0000";
    line.addMessage(Samples.message(7, "WARNING", "south", Samples.NOW, 4, untrusted));
    line.setPartyStatus(
        "south",
        "SUSPENDED",
        new Views.Condition(untrusted, List.of(new Views.Condition.Rule(untrusted, untrusted))),
        untrusted);
    line.addOffer(
        new Views.Offer(
            Samples.statementId(98),
            "south",
            false,
            new Views.Condition(untrusted, List.of()),
            untrusted,
            Samples.NOW,
            Samples.NOW.plusSeconds(60),
            OfferState.OPEN,
            List.of(
                new MessagingViews.PartyAnswer("north", AnswerWord.UNABLE, untrusted, Samples.NOW)),
            new Views.Scope(null, null),
            null));
    line.submit(new WatchRequest.Take("duty", untrusted));
    line.warnings.add(new Views.Trouble(Samples.NOW, untrusted, untrusted));
    line.addNotice(
        Samples.notice(
            "N-0099",
            "north",
            untrusted,
            untrusted,
            Samples.bandInFeet(0, 100),
            "14:10:00",
            "14:20:00",
            List.of(),
            0));
    for (String address :
        List.of(
            "/",
            "/status",
            "/terms",
            "/record",
            "/watch",
            "/paper",
            "/messages/" + Samples.statementId(7),
            "/paper/" + Samples.statementId(7),
            "/notices/N-0099",
            "/messages/new?kind=" + untrusted,
            "/messages",
            "/flights?q=" + untrusted,
            "/" + untrusted)) {
      assertThat(bodyOf(getPage(address)))
          .as(address)
          .doesNotContain("<img", "</textarea></script>", "\u202e", "\u0000");
    }
    assertThat(bodyOf(postForm("/act/messages/x/answer", "word", untrusted, "text", untrusted)))
        .doesNotContain("<img");
  }

  @Test
  void assetsAreServedOnlyUnderTheirDigestPath() {
    String page = bodyOf(getPage("/"));
    String path =
        page.replaceAll("(?s).*href=\"(/assets/[0-9a-f]{12}/joined/styles.css)\".*", "$1");
    assertThat(console.findAsset(path)).isPresent();
    assertThat(console.findAsset("/assets/000000000000/joined/styles.css")).isEmpty();
    assertThat(console.findAsset("/assets/../pom.xml")).isEmpty();
  }

  @Test
  void flightTableIsSortedInTheSelectedOrder() {
    for (String sort : List.of("reference", "party", "category", "level", "soonest", "nonsense")) {
      assertThat(bodyOf(getPage("/flights?sort=" + sort))).contains(rowOf(412), rowOf(288));
    }
    assertThat(bodyOf(getPage("/flights?sort=party"))).containsSubsequence(rowOf(412), rowOf(287));
    assertThat(bodyOf(getPage("/flights")))
        .containsSubsequence(rowOf(412), "id=\"others\"", rowOf(287));
  }

  private static String rowOf(int number) {
    return "id=\"flight-" + Samples.entityId(number) + "\"";
  }

  @Test
  void paperFormShowsSpokenCodeOfRootHash() {
    assertThat(SpokenCode.encodeRootHash(Samples.ROOT_HASH)).isEqualTo("F8RW 1QMZ 42RY");
    assertThat(SpokenCode.spellOut("F8RW 1QMZ"))
        .isEqualTo("Foxtrot eight Romeo Whiskey, one Quebec Mike Zulu");
    assertThat(bodyOf(getPage("/paper/" + Samples.statementId(89))))
        .contains("F8RW 1QMZ 42RY", "☒ QUERY", "Is this yours?");
  }

  private static long countOccurrences(String text, String piece) {
    return text.split(java.util.regex.Pattern.quote(piece), -1).length - 1L;
  }
}
