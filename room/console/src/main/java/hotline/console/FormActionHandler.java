package hotline.console;

import hotline.api.RecordUnavailableException;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.access.Rights;
import hotline.api.auth.PageAct;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.BoundaryRequest;
import hotline.api.request.CallRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Operations;
import hotline.api.request.PlanRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.request.TodoRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.MessageKind;
import hotline.console.incident.EvidenceUpload;
import hotline.console.incident.TrackPreview;
import hotline.console.keepout.KeepOutForm;
import hotline.console.message.SignedTranslations;
import hotline.console.notice.FlightResponses;
import hotline.console.notice.FlightShift;
import hotline.console.notice.ImportActions;
import hotline.console.notice.NoticeForm;
import hotline.console.notice.NoticePage;
import hotline.console.page.FieldFeedback;
import hotline.console.page.FormResponse;
import hotline.console.page.FormResult;
import hotline.console.page.Html;
import hotline.console.page.LanguageForms;
import hotline.console.page.OfficerKeySigning;
import hotline.console.page.PageContext;
import hotline.console.page.ScreenState;
import hotline.console.page.Template;
import hotline.console.record.OfflineTransferPage;
import hotline.console.start.FirstSteps;
import hotline.console.status.StatusPage;
import hotline.console.terms.TermsForm;
import hotline.console.todo.AcknowledgeForm;
import hotline.console.todo.TodoList;
import hotline.text.Sentence;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Handles submitted forms. A form whose address is {@code /act} followed by an operation's path is
 * converted to that operation's {@link Request}. The remaining forms are the console's own {@link
 * PageAct} actions.
 */
final class FormActionHandler {
  private static final int SEAT_NAME_LENGTH_MAX = 64;

  private final LineApi api;
  private final ScreenState screenState;

  FormActionHandler(LineApi api, ScreenState screenState) {
    this.screenState = screenState;
    this.api = api;
  }

  /**
   * Performs a form's action. If the form must be redisplayed, the result holds, for each field,
   * either the value as it was understood or an error.
   */
  FormResponse handleForm(Pages.Request form) {
    try {
      return performAndValidate(form);
    } catch (RecordUnavailableException e) {
      return new FormResponse(
          FormResult.refused(RefusalCodes.URGENT_ONLY, e.reason()), PageContext.originPageOf(form));
    }
  }

  private FormResponse performAndValidate(Pages.Request form) {
    Rights.AttemptedAction act =
        Rights.AttemptedAction.fromFormUrlPath(form.path(), form::formField);
    FieldFeedback notes = new FieldFeedback();
    FormResponse answer = dispatchAction(form, act, notes);
    if (answer.result().isSuccessful()) {
      return answer;
    }
    FormValidator check = new FormValidator(api, form, notes);
    check.validateForm(act.path());
    FormResult result = answer.result();
    if (!result.isPreview()) {
      check.attachRefusal(result);
    } else if (notes.hasErrors()) {
      result = FormResult.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("field.correct"));
    }
    return new FormResponse(result.withFieldNotes(notes), answer.page(), answer.sessionUpdates());
  }

  /**
   * Validates a form for {@code check.js}, which passes the form's address. Nothing is submitted.
   */
  Html renderValidation(PageContext page) {
    Pages.Request form = page.request();
    Rights.AttemptedAction act =
        Rights.AttemptedAction.fromFormUrlPath(form.formField("checked"), form::formField);
    FieldFeedback notes = new FieldFeedback();
    Html verdict = Html.empty();
    if (Rights.findDenial(form.visitor(), act, api).isEmpty()) {
      new FormValidator(api, form, notes).validateForm(act.path());
      if (act.path().equals(List.of("notices"))) {
        verdict = new NoticeForm(api, form).renderPreview(page, notes, false);
      } else if (KeepOutForm.handles(act.path())) {
        verdict = new KeepOutForm(page.api(), form).renderPreview(page, notes);
      } else if (act.path().equals(List.of("evidence"))) {
        verdict = TrackPreview.render(page);
      }
    }
    return new Template("check", Map.of("notes", notes, "verdict", verdict));
  }

  private FormResponse dispatchAction(
      Pages.Request form, Rights.AttemptedAction requestedAct, FieldFeedback notes) {
    Optional<PageAct> pageAct = PageAct.forPath(requestedAct.path());
    if (pageAct.isPresent()) {
      return performPageAct(pageAct.get(), form, requestedAct.path());
    }
    Optional<Operations.Match> match = Operations.findMatch(requestedAct.path());
    if (match.isEmpty()) {
      return unknownFormRefusal();
    }
    String page = PageContext.originPageOf(form);
    // The form's fields may require a further right beyond that of its address.
    Optional<Rights.Denial> denial = Rights.findDenial(form.visitor(), requestedAct, api);
    if (denial.isPresent()) {
      return new FormResponse(
          FormResult.refused(denial.get().code(), denial.get().sentence()), page);
    }
    if (KeepOutForm.handles(requestedAct.path())) {
      return new KeepOutForm(api, form).submit(match.get().parts().get("id"));
    }
    try {
      return submit(parseRequest(match.get(), form, notes), form, page);
    } catch (RefusedException refused) {
      return new FormResponse(FormResult.of(refused.reply()), page);
    }
  }

  private Request parseRequest(Operations.Match match, Pages.Request form, FieldFeedback notes) {
    Class<?> type = match.way().type();
    if (type == NoticeRequest.Declare.class) {
      return new NoticeForm(api, form).readDeclareRequest();
    }
    if (type == NoticeRequest.Shift.class) {
      return FlightShift.readShiftRequest(form, match.parts().getOrDefault("entity", ""));
    }
    if (type == IncidentRequest.Seal.class) {
      if (form.upload() == null && !form.form().containsKey("bytes")) {
        throw new RefusedException("file-missing", Sentence.of("field.file"));
      }
      return FormReader.read(match, EvidenceUpload.withDigestFields(form), notes);
    }
    if (type == StatusRequest.Offer.class) {
      return StatusPage.readOffer(form);
    }
    return type == TermsRequest.Sheet.class
        ? TermsForm.readSheetRequest(form)
        : FormReader.read(match, form, notes);
  }

  private FormResponse submit(Request request, Pages.Request form, String page) {
    if (request instanceof NoticeRequest.DeclareImported) {
      return ImportActions.declareRows(api, form);
    }
    if (request instanceof NoticeRequest.Declare notice && !form.formField("do").isEmpty()) {
      String shown =
          notice.entity() == null ? "/notices/new" : "/notices/" + notice.entity() + "/amend";
      return new FormResponse(FormResult.preview(Sentence.of("notice.form.checked")), shown);
    }
    if (request instanceof TrafficRequest.FlownBy aircraft && !form.formField("was").isEmpty()) {
      String known = NoticePage.formatAircraftIdentifiers(api, aircraft.notice());
      if (!known.equals(form.formField("was"))) {
        throw new RefusedException(
            RefusalCodes.VERSION_OUTDATED, Sentence.of("notice.aircraft-outdated", known));
      }
    }

    if (request instanceof TermsRequest.Sheet && !form.formField("do").equals("propose")) {
      return new FormResponse(TermsForm.PREVIEW_RESULT, page);
    }
    Reply reply = EvidenceUpload.submit(api, request, form);
    if (request instanceof NoticeRequest aboutFlight && reply.done()) {
      return FlightResponses.after(
          PageContext.forPresent(api, form, null, screenState), aboutFlight, reply);
    }
    Map<String, String> sessionUpdates = reply.done() ? sessionUpdatesFor(request, form) : Map.of();
    return new FormResponse(FormResult.of(reply), nextPage(request, reply, page), sessionUpdates);
  }

  /** Returns the page to show after a request, which by default is the page with the form. */
  private String nextPage(Request request, Reply reply, String page) {
    return switch (request) {
      case MessageRequest.Accept accept -> "/messages/" + accept.message();
      case TodoRequest.AcknowledgeItems _ -> "/traffic";
      case NoticeRequest.Ready ready when reply.code().equals(RefusalCodes.SHIFT_NOT_ALLOWED) ->
          "/notices/" + ready.entity() + "/amend";
      case Request _ when !reply.done() -> page;
      case MessageRequest.Send _, MessageRequest.AddDetails _ ->
          reply.id() == null ? "/" : "/messages/" + reply.id();
      case CallRequest.RingParty _ -> reply.id() == null ? "/calls" : "/calls/" + reply.id();
      case CallRequest.AnswerCall answer -> "/calls/" + answer.call();
      case CallRequest.HangUp hangUp -> "/calls/" + hangUp.call();
      case IncidentRequest.Open _, IncidentRequest.OpenFrom _, BoundaryRequest.OpenFromEvent _ ->
          Optional.ofNullable(reply.id())
              .flatMap(api.incidents()::incident)
              .map(incident -> "/incidents/" + incident.reference())
              .orElse(page);
      case IncidentRequest.AttachTracks _ -> page.replaceFirst("/tracks$", "");
      case PlanRequest.Resolve _ -> "/plan";
      case ArrangementRequest.Propose _ -> "/";
      case TermsRequest.Sheet sheet -> sheet.after() == null ? FirstSteps.PATH : "/terms";
      default -> page;
    };
  }

  /**
   * Returns the values to store in the session: the post, whether the sound test failed, and the
   * working group seat.
   */
  private static Map<String, String> sessionUpdatesFor(Request request, Pages.Request form) {
    if (request instanceof WatchRequest.Take take) {
      String soundTestFailed = form.formField("sound").equals("no") ? "yes" : "";
      return Map.of("post", take.post(), TodoList.SOUND_TEST_FAILED_SESSION_KEY, soundTestFailed);
    }
    String seat = form.formField("seat").strip();
    return seat.isEmpty() || seat.length() > SEAT_NAME_LENGTH_MAX ? Map.of() : Map.of("seat", seat);
  }

  /** Performs an action that has no {@link Request} type. */
  private FormResponse performPageAct(PageAct act, Pages.Request form, List<String> path) {
    String page = PageContext.originPageOf(form);
    return switch (act) {
      case URGENT -> sendUrgentMessage(form);
      case LANGUAGE -> LanguageForms.selectLanguage(form);
      case OWN_KEY -> OfficerKeySigning.registerBrowserKey(api, form);
      case ACCEPT_ITEM ->
          AcknowledgeForm.acknowledgeItem(
              PageContext.forPresent(api.fromMemory(), form, null, screenState));
      case PHRASES -> LanguageForms.reviewTranslations(api, form);
      case TRANSLATE ->
          FormResponse.of(
              api.submit(SignedTranslations.readTranslationForm(form, path.get(1))), page, page);
      case READ_BACK ->
          FormResponse.of(api.submit(NoticePage.readReadBackForm(form, path.get(1))), page, page);
      case FIND_SHIFT -> FlightShift.findClearShift(api, form, path.get(1));
      case IMPORT -> ImportActions.handleForm(api, form);
      case STICK ->
          new FormResponse(
              OfflineTransferPage.importFile(api, form.upload()), OfflineTransferPage.PAGE_PATH);
      case CHECK,
          CHECK_FLIGHT,
          DECLARE_BATCH,
          LOOK_AT_KEEP_OUT,
          LOOK_AT_NOTICE,
          LOOK_AT_TERMS,
          REVIEW_IMPORT ->
          unknownFormRefusal();
    };
  }

  /** Sends a STOP or DISTRESS at once, without confirmation or validation. */
  private FormResponse sendUrgentMessage(Pages.Request form) {
    String kind = form.formField("do");
    if (!kind.equals("STOP") && !kind.equals("DISTRESS")) {
      return unknownFormRefusal();
    }
    MessageRequest.Send alarm = MessageRequest.Send.toAll(MessageKind.of(kind), null, null);
    Reply reply = api.submit(alarm);
    return new FormResponse(FormResult.of(reply), nextPage(alarm, reply, "/"));
  }

  private static FormResponse unknownFormRefusal() {
    return new FormResponse(
        FormResult.refused(RefusalCodes.UNKNOWN, Sentence.of("field.no-form")), "/");
  }
}
