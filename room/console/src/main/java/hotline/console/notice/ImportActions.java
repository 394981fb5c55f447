package hotline.console.notice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.input.SortieSetting;
import hotline.api.page.Pages;
import hotline.api.query.ImportApi;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.LineApi;
import hotline.api.query.ReportApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PointRequest;
import hotline.api.request.Request;
import hotline.api.view.SpreadsheetViews;
import hotline.console.page.FormResponse;
import hotline.console.page.FormResult;
import hotline.console.report.ReportPage;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Handles the forms of the {@link ImportPage}. An item can be declared only exactly as that page
 * displayed it.
 */
public final class ImportActions {
  private static final String PAGE_PATH = ImportPage.PAGE_PATH;

  private ImportActions() {}

  /** Reads a file or repeats flights, changes the mapping, or declares some of the items. */
  public static FormResponse handleForm(LineApi api, Pages.Request form) {
    try {
      return switch (form.formField("do")) {
        case "map" -> new FormResponse(changeMapping(api, form), PAGE_PATH);
        case "declare" -> declareSelectedItems(api, form);
        case "repeat" -> repeatFlights(api, form);
        default -> new FormResponse(readUploadedFile(api, form), PAGE_PATH);
      };
    } catch (BadInput e) {
      return new FormResponse(
          FormResult.refused(RefusalCodes.FILE_MALFORMED, e.sentence()), PAGE_PATH);
    } catch (RefusedException e) {
      return new FormResponse(FormResult.of(e.reply()), PAGE_PATH);
    }
  }

  private static FormResult readUploadedFile(LineApi api, Pages.Request form) {
    byte[] file =
        Objects.requireNonNullElse(
            form.upload(), form.formField("pasted").getBytes(StandardCharsets.UTF_8));
    if (file.length == 0) {
      return FormResult.refused(RefusalCodes.FILE_MISSING, Sentence.of("import.no-file"));
    }
    return showing(api.imports().importFile(file));
  }

  private static FormResult showing(ImportApi.ImportedFile file) {
    FormResult read = FormResult.preview(Sentence.of("import.was-read"));
    return FormResult.of(
        new Reply(false, Reply.State.REFUSED, read.code(), read.sentence(), file.file(), null));
  }

  /** Shows the review of the copies, or else the form again. */
  private static FormResponse repeatFlights(LineApi api, Pages.Request form) {
    var query =
        new ReportApi.RepeatQuery(
            form.formField("day"), form.formField("on"), form.form().get("flight"));
    try {
      return new FormResponse(showing(api.reports().repeatFlights(query)), PAGE_PATH);
    } catch (BadInput e) {
      return new FormResponse(
          FormResult.refused(RefusalCodes.NOT_UNDERSTOOD, e.sentence()), ReportPage.REPEAT_PATH);
    }
  }

  private static FormResult changeMapping(LineApi api, Pages.Request form) {
    List<String> mapping =
        form.form().keySet().stream()
            .filter(name -> name.startsWith("map-"))
            .map(name -> name.substring("map-".length()) + "=" + settingValue(form, name))
            .toList();
    api.imports()
        .reviewImport(ImportPage.buildQuery(form.formField("id"), form::formField, mapping));
    Sentence result =
        Sentence.of(
            mapping.stream().allMatch(it -> SortieSetting.canBeRemembered(it.split("=", 2)[0]))
                ? "review.answered"
                : "import.was-mapped");
    List<String> remembered =
        form.form().getOrDefault(PointPage.REMEMBER_FIELD, List.of()).stream()
            .filter(name -> !settingValue(form, "map-" + name).isBlank())
            .toList();
    if (remembered.isEmpty()) {
      return FormResult.preview(result);
    }
    Reply saved = api.submit(new PointRequest.Remember(form.formField("id"), remembered));
    return saved.done()
        ? FormResult.preview(result.followedBy(saved.sentence()))
        : FormResult.of(saved);
  }

  /**
   * Returns the value of a setting. Dismissed columns and accepted remarks arrive as one value for
   * each box, and a place can arrive from a button and from an empty field.
   */
  private static String settingValue(Pages.Request form, String name) {
    if (!name.equals("map-" + SpreadsheetViews.IGNORE_SETTING)
        && !name.equals("map-" + SpreadsheetViews.REMARKS_SETTING)) {
      return form.form().getOrDefault(name, List.of()).stream()
          .filter(value -> !value.isBlank())
          .findFirst()
          .orElse("");
    }
    return String.join(
        "|",
        SpreadsheetViews.splitHeadings(
            String.join("|", form.form().getOrDefault(name, List.of()))));
  }

  /** Declares the ticked rows of a spreadsheet. One box can hold the keys of several rows. */
  public static FormResponse declareRows(LineApi api, Pages.Request form) {
    List<String> keys =
        form.form().getOrDefault("keys", List.of()).stream()
            .flatMap(value -> Stream.of(value.split(" ", -1)))
            .toList();
    String file = form.formField("file");
    return FormResponse.of(
        api.submit(new NoticeRequest.DeclareImported(file, keys)),
        ImportPage.itemListUrl(file, "", 1),
        PAGE_PATH);
  }

  private static Request toRequest(ImportItem item) {
    return Objects.<Request>requireNonNull(item.end() == null ? item.declare() : item.end());
  }

  private static FormResponse declareSelectedItems(LineApi api, Pages.Request form) {
    Set<String> keys = Set.copyOf(form.form().getOrDefault("ticked", List.of()));
    ImportReview review =
        api.imports()
            .reviewImport(ImportPage.buildQuery(form.formField("id"), form::formField, List.of()));
    List<ImportItem> chosen =
        review.items().stream()
            .filter(item -> item.faults().isEmpty() && keys.contains(item.key()))
            .toList();
    if (keys.isEmpty() || chosen.size() != keys.size()) {
      Sentence why = Sentence.of(keys.isEmpty() ? "import.none-chosen" : "import.changed");
      return new FormResponse(FormResult.refused(RefusalCodes.IMPORT_NOT_SEEN, why), PAGE_PATH);
    }
    List<Sentence> refusals = new ArrayList<>();
    boolean queued = false;
    List<Reply> replies = api.submitAll(chosen.stream().map(ImportActions::toRequest).toList());
    for (int i = 0; i < chosen.size(); i++) {
      ImportItem item = chosen.get(i);
      Reply reply = replies.get(i);
      queued |= reply.state() == Reply.State.QUEUED;
      if (!reply.done()) {
        refusals.add(Sentence.of("import.item-refused", item.number(), reply.sentence()));
      }
    }
    Sentence result =
        Sentence.of("import.sent", chosen.size() - refusals.size(), chosen.size())
            .followedBy(Sentence.join(" ", refusals));
    return refusals.isEmpty()
        ? new FormResponse(
            FormResult.of(
                Reply.ok(result)
                    .withState(queued ? Reply.State.QUEUED : Reply.State.RECORDED, result)),
            ImportPage.itemListUrl(
                review.file(), form.formField("find"), review.items().getFirst().number()))
        : new FormResponse(FormResult.refused(RefusalCodes.IMPORT_INCOMPLETE, result), PAGE_PATH);
  }
}
