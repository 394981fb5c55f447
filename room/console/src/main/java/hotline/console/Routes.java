package hotline.console;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.LineView;
import hotline.api.request.Right;
import hotline.api.request.WatchRequest;
import hotline.api.view.BroadViews;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.SpreadsheetViews;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.WorkingGroupViews;
import hotline.api.view.traffic.EncounterViews;
import hotline.console.call.CallDescription;
import hotline.console.call.CallPages;
import hotline.console.encounter.EncounterPage;
import hotline.console.help.HelpPage;
import hotline.console.keepout.KeepOutDisplay;
import hotline.console.keepout.KeepOutForm;
import hotline.console.map.MapData;
import hotline.console.map.TrackData;
import hotline.console.message.MessageList;
import hotline.console.message.MessageText;
import hotline.console.notice.BroadText;
import hotline.console.notice.NoticeForm;
import hotline.console.notice.PointPage;
import hotline.console.page.Assets;
import hotline.console.page.FormResult;
import hotline.console.page.Format;
import hotline.console.page.Frame;
import hotline.console.page.Html;
import hotline.console.page.Navigation;
import hotline.console.page.PageContext;
import hotline.console.page.RouteResult;
import hotline.console.page.RouteResult.Page;
import hotline.console.page.Template;
import hotline.console.page.TrialPages;
import hotline.console.present.FlightText;
import hotline.console.record.OfflineTransferPage;
import hotline.console.report.ReportPage;
import hotline.console.sideview.SideView;
import hotline.console.start.FirstSteps;
import hotline.console.traffic.BoundaryLinks;
import hotline.text.BadInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Maps a request's path to a page or a download. A template {@code page/NAME.jte} is served at
 * {@code /NAME} with the title {@code NAME.title}, and needs no entry here.
 */
final class Routes {
  /** The paths that can be shown for a past instant; {@code *} matches an id. */
  private static final Set<String> REPLAYABLE_PATHS =
      Set.of(
          "/",
          "/" + MapData.MAP_DATA_PATH,
          "/" + TrackData.TRACK_DATA_PATH,
          SideView.PATH,
          "/traffic",
          "/flights",
          "/messages",
          "/status",
          "/terms",
          "/notices/*",
          "/messages/*",
          "/calls/*",
          "/incidents",
          "/incidents/*",
          "/group",
          "/group/*",
          "/breaches",
          "/third");

  /** The second path segments that are keywords rather than ids. */
  private static final Set<String> RESERVED_PATH_SEGMENTS =
      Set.of("new", "past", "import", "draft", "flood", "card", "repeat");

  private static final String JSON_MEDIA_TYPE = "application/json";

  private final PageContext page;
  private final Assets assets;

  Routes(PageContext page, Assets assets) {
    this.page = page;
    this.assets = assets;
  }

  /** Returns the page or download at the request's path. */
  Optional<? extends RouteResult> resolveRequestPath() {
    String[] parts = page.request().path().split("/", -1);
    String id = parts.length > 2 && !RESERVED_PATH_SEGMENTS.contains(parts[2]) ? parts[2] : "";
    if (!id.isEmpty()) {
      parts[2] = "*";
    }
    String address = String.join("/", parts);
    if (page.isReplay() && !REPLAYABLE_PATHS.contains(address)) {
      return Optional.empty();
    }
    if (TrialPages.excludes(page, address)) {
      return Optional.of(
          new Page(page.text("trial.title"), "", Template.of("profile/excluded", page)));
    }
    return id.isEmpty()
        ? Optional.ofNullable(findByFixedPath(address))
        : findByPathWithId(address, id);
  }

  private @Nullable RouteResult findByFixedPath(String address) {
    if (Navigation.isExcluded(page, address)) {
      return new Page(page.text("profile.state"), address, Template.of("profile/excluded", page));
    }
    return switch (address) {
      case "/" -> homePage();
      case "/sounding" -> handleSoundHeartbeat();

      case "/messages" -> messagesPage();
      case "/messages/flood" ->
          new Page(
              page.text("message.flood.title"), "/messages", Template.of("message/flood", page));

      case "/" + MapData.MAP_DATA_PATH ->
          new RouteResult.Download(JSON_MEDIA_TYPE, MapData.of(page).toJson());
      case "/" + TrackData.TRACK_DATA_PATH ->
          new RouteResult.Download(JSON_MEDIA_TYPE, TrackData.of(page).toJson());

      case SideView.PATH ->
          new RouteResult.Download(
              "text/html; charset=utf-8",
              Template.of("watch/sideView", page)
                  .renderDocument()
                  .getBytes(StandardCharsets.UTF_8));

      case "/incidents" ->
          new Page(page.text("incidents.title"), address, Template.of("page/incidents", page))
              .withFrameSettings(Routes::withEvidenceForm);
      case "/terms" -> termsPage(page.text("terms.title"), address);
      case "/terms/draft" -> termsPage(page.text("terms.draft.title"), address);

      case "/plan" ->
          new Page(page.text("plan.title"), address, Template.of("page/plan", page))
              .withFrameSettings(frame -> frame.withScript("modules/plan-ticks.js"));
      case "/notices/import" ->
          new Page(
                  page.text("notices.import.title"),
                  "/notices",
                  Template.of("page" + address, page))
              .withFrameSettings(frame -> frame.withScript("modules/import-counts.js"));
      case "/notices/import/template.xlsx" ->
          new RouteResult.Download(
              SpreadsheetViews.WORKBOOK_MEDIA_TYPE, page.api().imports().spreadsheetTemplate());
      case "/notices/import/flights.xlsx" -> exportFlights();
      case PointPage.CSV_PATH ->
          new RouteResult.Download(
              EncounterViews.CSV_MEDIA_TYPE, page.api().points().exportPoints());
      case EncounterPage.CSV_PATH -> EncounterPage.export(page);
      case ReportPage.WORKBOOK_PATH -> ReportPage.export(page);
      case "/notices/new" -> noticeFormPage(null);
      case KeepOutForm.PATH -> keepOutFormPage(null);

      case "/watch" -> new Page(page.text("desk.title"), address, Template.of("watch/desk", page));
      case "/paper" -> paperFormPage(Optional.empty());

      case "/help" -> HelpPage.renderGuide(page, assets);
      case "/help/card" -> HelpPage.renderCard(page, assets);
      case FirstSteps.PATH ->
          new Page(
              page.text("start.title"), address, Template.of("start/page", page, "assets", assets));
      default -> findTemplatePage(address);
    };
  }

  private Optional<? extends RouteResult> findByPathWithId(String address, String id) {
    LineView view = page.view();
    return switch (address) {
      case "/notices/*" -> view.notices().notice(id).map(this::noticePage);
      case "/notices/*/amend" ->
          view.notices()
              .notice(id)
              .filter(FlightViews.Notice::own)
              .map(it -> it.state() == NoticeStatus.ENDED ? noticePage(it) : noticeFormPage(it));
      case "/notices/*/exact" ->
          view.notices().notice(id).filter(FlightViews.Notice::own).map(this::exactPage);
      case KeepOutForm.PATH + "/*" ->
          view.messages()
              .message(id)
              .map(
                  it -> KeepOutDisplay.canChange(page, it) ? keepOutFormPage(it) : messagePage(it));
      case "/messages/*" -> view.messages().message(id).map(this::messagePage);
      case "/calls/*" -> CallDescription.find(page, id).map(CallPages::callPage);
      case "/calls/*/audio" -> CallDescription.find(page, id).map(CallPages::downloadAudio);
      case "/calls/*/proof" -> CallDescription.find(page, id).map(CallPages::downloadProof);
      case "/calls/*/proof-package" ->
          CallDescription.find(page, id).map(CallPages::downloadProofPackage);
      case "/paper/*" -> Optional.of(paperFormPage(view.messages().message(id)));
      case "/incidents/*" -> view.incidents().incident(id).map(this::incidentPage);
      case "/incidents/*/tracks" -> view.incidents().incident(id).map(this::trackChoicePage);
      case "/incidents/*/bundle" -> view.incidents().incident(id).map(_ -> exportBundle(id));
      case "/evidence/*" -> downloadSealedFile(id);
      case "/group/*" -> view.workingGroup().findCase(id).map(this::workingGroupCasePage);
      case "/alerts/*" -> findAlertPage(id);
      case "/arrange/*" ->
          Optional.of(
              new Page(
                  page.text("arrange.title"),
                  "",
                  Template.of("arrangement/page", page, "reference", id)));
      case "/ask/*" ->
          Optional.of(
              new Page(
                  page.text("question.ask"),
                  "/traffic",
                  Template.of("boundary/ask", page, "about", BoundaryLinks.keyOf(id))));
      case "/event/*" ->
          Optional.of(
              new Page(
                  page.text("incidents.open"),
                  "/incidents",
                  Template.of("boundary/event", page, "event", BoundaryLinks.keyOf(id))));
      case "/unrecorded/*" ->
          page.api()
              .unrecordedStatements()
              .unrecordedStatement(id)
              .map(bytes -> new RouteResult.Download("application/cose", bytes));
      case "/stick/*" -> OfflineTransferPage.downloadTransferFile(page, id);
      default -> Optional.empty();
    };
  }

  private @Nullable Page findTemplatePage(String address) {
    if (!address.matches("(/[a-z]{1,20}){1,2}") || !Template.exists("page" + address)) {
      return null;
    }
    String name = address.substring(1).replace('/', '.');
    String here = "/" + address.split("/", -1)[1];
    return new Page(page.text(name + ".title"), here, Template.of("page" + address, page));
  }

  private Page homePage() {
    return new Page(page.text("frame.home"), "/", Template.of("watch/home", page, "assets", assets))
        .withFrameSettings(Frame::withAutoReload);
  }

  private Page messagesPage() {
    MessageList list = MessageList.of(page);
    return new Page(
            page.text("messages.title"),
            "/messages",
            Template.of("page/messages", page, "list", list))
        .withFrameSettings(Frame::withAutoReload)
        .withDisplayedMessages(list.newlyDisplayedIds());
  }

  /**
   * Handles the heartbeat that a page sends while it can sound alarms. It is forwarded only if the
   * visitor may acknowledge alarms.
   */
  private RouteResult handleSoundHeartbeat() {
    if (page.visitor().hasRight(Right.URGENT)) {
      page.currentPost()
          .ifPresent(post -> page.api().submit(new WatchRequest.Sounding(post.post())));
    }
    return new RouteResult.Download("text/plain", new byte[0]);
  }

  private Page messagePage(MessagingViews.Message shownMessage) {
    Optional<CallDescription> call = CallDescription.forSignal(page, shownMessage);
    if (call.isPresent()) {
      return CallPages.callPage(call.get());
    }
    Html name = new MessageText(page, shownMessage).kindName();
    Html title =
        shownMessage.own()
            ? page.text("message.title.own", name)
            : page.text("message.from", name, Format.party(shownMessage.from()));
    boolean unseen = !shownMessage.own() && shownMessage.delivery().displayed() == null;
    boolean needsAutoReload = shownMessage.own() || shownMessage.alarm() == MessageAlarm.UNACCEPTED;
    return new Page(title, "/messages", Template.of("message/page", page, "message", shownMessage))
        .withFrameSettings(frame -> needsAutoReload ? frame.withAutoReload() : frame)
        .withDisplayedMessages(unseen ? List.of(shownMessage.id()) : List.of());
  }

  private Page noticePage(FlightViews.Notice shownNotice) {
    return new Page(
        Format.isolateValue(FlightText.nameOf(shownNotice)),
        "",
        Template.of("notice/page", page, "notice", shownNotice));
  }

  /** Returns the question before a flight is made exact, or its own page if it cannot be. */
  private Page exactPage(FlightViews.Notice flight) {
    BroadViews.ExactPreview preview = BroadText.exactPreview(page, flight);
    return preview == null
        ? noticePage(flight)
        : new Page(
            page.text("broad.exact"),
            "",
            new Template(
                "notice/exact", Map.of("page", page, "notice", flight, "preview", preview)));
  }

  private Page noticeFormPage(FlightViews.@Nullable Notice amended) {
    Html title =
        amended == null
            ? page.text("notice.form.new")
            : page.text("flight.amend.title", FlightText.nameOf(amended));
    return new Page(title, "", NoticeForm.render(page, assets, amended))
        .withFrameSettings(Frame::withDrawing);
  }

  private Page keepOutFormPage(MessagingViews.@Nullable Message changed) {
    Html title = page.text(changed == null ? "keep-out.form.open" : "keep-out.form.change-title");
    return new Page(title, "/messages", KeepOutForm.render(page, assets, changed))
        .withFrameSettings(Frame::withDrawing);
  }

  private Page paperFormPage(Optional<MessagingViews.Message> message) {
    Html main = Template.of("record/paper", page, "message", message);
    return new Page(page.text("paper.title"), "/paper", main)
        .withFrameSettings(Frame::withPrintLayout);
  }

  private Page incidentPage(CaseViews.Incident shownIncident) {
    Html main = Template.of("incident/incident", page, "incident", shownIncident);
    return new Page(page.text("incident.title", shownIncident.reference()), "/incidents", main)
        .withFrameSettings(frame -> withEvidenceForm(frame).withPrintLayout());
  }

  private Page trackChoicePage(CaseViews.Incident incident) {
    Html main = Template.of("incident/trackChoice", page, "incident", incident);
    return new Page(page.text("own-tracks.title", incident.reference()), "/incidents", main)
        .withFrameSettings(Routes::withTrackMap);
  }

  private static Frame withEvidenceForm(Frame frame) {
    return withTrackMap(frame).withScript("evidence.js").withScript("modules/track-preview.js");
  }

  private static Frame withTrackMap(Frame frame) {
    return frame.withScript("ol.js").withScript("modules/track-map.js");
  }

  private Optional<RouteResult> downloadSealedFile(String exhibit) {
    try {
      return page.api()
          .sealedFiles()
          .sealedContent(exhibit)
          .map(content -> new RouteResult.Download("application/octet-stream", content));
    } catch (RefusedException refused) {
      return Optional.of(
          new RouteResult.RefusedDownload("/incidents", FormResult.of(refused.reply())));
    } catch (IOException e) {
      String sentence = page.text("evidence.unreadable").toPlainText();
      return Optional.of(
          new RouteResult.RefusedDownload(
              "/incidents", FormResult.refused(RefusalCodes.DISK, sentence)));
    }
  }

  private Page termsPage(Html title, String address) {
    Html main = new Template("page" + address, Map.of("page", page, "assets", assets));
    return new Page(title, "/terms", main)
        .withFrameSettings(frame -> frame.withDrawing().withScript("terms-map.js"));
  }

  private Page workingGroupCasePage(WorkingGroupViews.Case file) {
    Html main = Template.of("incident/groupCase", page, "file", file);
    return new Page(page.text("group.case", file.reference()), "/group", main);
  }

  private Optional<Page> findAlertPage(String number) {
    return Optional.of(number)
        .filter(digits -> digits.matches("[0-9]{1,18}"))
        .map(Long::parseLong)
        .flatMap(it -> page.api().alerts().alert(it).or(() -> page.api().alerts().loggedAlert(it)))
        .map(detail -> Template.of("traffic/alert", page, "detail", detail))
        .map(main -> new Page(page.text("traffic.alert", number), "/traffic", main));
  }

  private RouteResult exportFlights() {
    try {
      return new RouteResult.Download(
          SpreadsheetViews.WORKBOOK_MEDIA_TYPE, page.api().imports().exportDay("all"));
    } catch (BadInput e) {
      return new RouteResult.RefusedDownload(
          "/notices/import", FormResult.refused(RefusalCodes.NOT_UNDERSTOOD, e.sentence()));
    } catch (RefusedException refused) {
      return new RouteResult.RefusedDownload("/notices/import", FormResult.of(refused.reply()));
    }
  }

  private RouteResult exportBundle(String incident) {
    String back = "/incidents/" + incident;
    boolean includeWithheld = page.request().queryParameter("include-withheld").equals("true");
    try {
      return new RouteResult.Download(
          "application/zip",
          page.api().bundles().exportIncident(incident, includeWithheld).content());
    } catch (RefusedException refused) {
      return new RouteResult.RefusedDownload(back, FormResult.of(refused.reply()));
    } catch (IOException e) {
      String sentence = page.text("record.unreadable").toPlainText();
      return new RouteResult.RefusedDownload(
          back, FormResult.refused(RefusalCodes.RECORD_UNREADABLE, sentence));
    }
  }
}
