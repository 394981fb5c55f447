package hotline.console.notice;

import hotline.alarms.TitleNames;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.input.TypedInput;
import hotline.api.page.Pages;
import hotline.api.query.ImportApi;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PointRequest;
import hotline.api.request.Request;
import hotline.api.view.BroadViews.FlightCounts;
import hotline.api.view.NoticePreview;
import hotline.api.view.SpreadsheetViews;
import hotline.console.map.MapDrawing;
import hotline.console.page.FormResponse;
import hotline.console.page.FormResult;
import hotline.console.page.Html;
import hotline.console.page.Option;
import hotline.console.page.PageContext;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The page that imports notices from a file. An item can be declared only exactly as this page
 * displayed it.
 *
 * @param review null until a file has been read
 * @param tables the cells of a spreadsheet's rows on this page
 * @param failure the reason why the file cannot be displayed
 */
public record ImportPage(
    @Nullable ImportReview review,
    List<SpreadsheetViews.DisplayedTable> tables,
    @Nullable Sentence failure) {
  public static final String PAGE_PATH = "/notices/import";

  /** Returns the page for the file that was just uploaded, or for the one that the URL names. */
  public static ImportPage of(PageContext page) {
    FormResult last = page.result();
    String id =
        last != null && last.reply().id() != null ? last.reply().id() : page.submittedValue("id");
    if (id.isEmpty()) {
      return new ImportPage(null, List.of(), null);
    }
    try {
      var shown =
          page.api().imports().displayImport(buildQuery(id, page::submittedValue, List.of()));
      return new ImportPage(shown.review(), shown.tables(), null);
    } catch (BadInput e) {
      return new ImportPage(null, List.of(), e.sentence());
    }
  }

  private static ImportQuery buildQuery(
      String id, Function<String, String> typed, List<String> mapping) {
    return new ImportQuery(
        id,
        mapping,
        typed.apply("find"),
        TypedInput.tryParseInteger(typed.apply("first")).orElse(1L).intValue(),
        typed.apply("find").isEmpty() ? !typed.apply("aside").isEmpty() : null);
  }

  /** Returns the URL that lists the items that are set aside, starting at number {@code first}. */
  public static String setAsideListUrl(String id, int first) {
    return itemListUrl(id, "", first) + "&aside=1";
  }

  /** Returns the URL that lists a file's items, starting at number {@code first}. */
  public static String itemListUrl(String id, String find, int first) {
    return PAGE_PATH
        + "?id="
        + id
        + "&first="
        + first
        + "&find="
        + URLEncoder.encode(find, StandardCharsets.UTF_8);
  }

  /** Returns a map of all outlines, labelled with their item numbers. */
  public static Html renderMap(PageContext page, ImportReview review) {
    Map<String, List<Long>> outlines = new LinkedHashMap<>();
    for (ImportItem item : review.items()) {
      for (int i = 0; i < item.outlines().size(); i++) {
        outlines.put(item.number() + (i == 0 ? "" : "." + (i + 1)), item.outlines().get(i));
      }
    }
    return MapDrawing.ofOutlines(page, outlines).pane();
  }

  /** Returns the properties of the file from which a field can be taken. */
  public static List<Option> sourcePropertyOptions(PageContext page, ImportReview review) {
    List<Option> options = new ArrayList<>(Option.of(review.properties(), name -> name));
    options.addFirst(new Option(ImportApi.NO_PROPERTY, page.text("import.not-from-file")));
    return options;
  }

  /** An item of an airspace file, what declaring it would lead to, and whether it is ticked. */
  public record ListedItem(
      ImportItem item, List<? extends CharSequence> forecasts, boolean isTicked) {}

  /** Returns the items of an airspace file. Only those that need no attention are ticked. */
  public static List<ListedItem> listItems(PageContext page, ImportReview review, boolean mayTick) {
    return review.items().stream()
        .map(item -> {
          List<? extends CharSequence> forecasts = predictDeclarationResult(page, item);
          boolean isPlain =
              item.faults().isEmpty() && item.warnings().isEmpty() && forecasts.isEmpty();
          return new ListedItem(item, forecasts, mayTick && isPlain);
        })
        .toList();
  }

  public static FlightCounts countTicked(List<ListedItem> items) {
    return ImportItem.countFlights(
        items.stream().filter(ListedItem::isTicked).map(ListedItem::item).toList());
  }

  /** Counts the flights of the preselected rows on this page of a spreadsheet's review. */
  public static FlightCounts countPreselected(ImportReview review) {
    return ImportItem.countFlights(
        review.items().stream()
            .filter(item -> item.row() != null && item.row().preselected())
            .toList());
  }

  /** Counts the flights of the rows that {@link #preselectedOnOtherPages} returns. */
  public static FlightCounts countOnOtherPages(
      ImportReview review, SpreadsheetViews.SpreadsheetSummary sheet) {
    FlightCounts all = Objects.requireNonNull(sheet.flights());
    FlightCounts shown = countPreselected(review);
    return new FlightCounts(all.exact() - shown.exact(), all.broad() - shown.broad());
  }

  /** Predicts the result of declaring an item: its conflicts and crossings, or a refusal. */
  private static List<? extends CharSequence> predictDeclarationResult(
      PageContext page, ImportItem item) {
    if (item.declare() == null) {
      return List.of();
    }
    try {
      NoticePreview preview = page.api().noticePreviews().preview(item.declare());
      return Stream.<CharSequence>concat(
              preview.conflicts().stream()
                  .map(each ->
                      Sentence.of(
                          "import.meets",
                          TitleNames.flightOf(each.otherParty(), each.otherReference()))),
              Stream.concat(
                  Stream.concat(
                      preview.crossings().stream().map(each -> each.words()),
                      preview.describeLevelsForImport().stream()),
                  Stream.ofNullable(preview.broad()).flatMap(each -> each.brokenRules().stream())))
          .toList();
    } catch (RefusedException refused) {
      return List.of(refused.reply().sentence());
    }
  }

  /** Reads a file, changes its mapping, or declares some of its items. */
  public static FormResponse handleForm(LineApi api, Pages.Request form) {
    try {
      return switch (form.formField("do")) {
        case "map" -> new FormResponse(changeMapping(api, form), PAGE_PATH);
        case "declare" -> declareSelectedItems(api, form);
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
    FormResult read = FormResult.preview(Sentence.of("import.was-read"));
    return FormResult.of(
        new Reply(
            false,
            Reply.State.REFUSED,
            read.code(),
            read.sentence(),
            api.imports().importFile(file).file(),
            null));
  }

  private static FormResult changeMapping(LineApi api, Pages.Request form) {
    List<String> mapping =
        form.form().keySet().stream()
            .filter(name -> name.startsWith("map-"))
            .map(name -> name.substring("map-".length()) + "=" + settingValue(form, name))
            .toList();
    api.imports().reviewImport(buildQuery(form.formField("id"), form::formField, mapping));
    Sentence result = Sentence.of("import.was-mapped");
    List<String> remembered =
        form.form().getOrDefault(PointPage.REMEMBER_FIELD, List.of()).stream()
            .filter(name -> !form.formField("map-" + name).isBlank())
            .toList();
    if (remembered.isEmpty()) {
      return FormResult.preview(result);
    }
    Reply saved = api.submit(new PointRequest.Remember(form.formField("id"), remembered));
    return saved.done()
        ? FormResult.preview(result.followedBy(saved.sentence()))
        : FormResult.of(saved);
  }

  /** Returns the value of a setting. The dismissed columns arrive as one value for each box. */
  private static String settingValue(Pages.Request form, String name) {
    if (!name.equals("map-" + SpreadsheetViews.IGNORE_SETTING)) {
      return form.formField(name);
    }
    return String.join(
        "|",
        SpreadsheetViews.splitHeadings(
            String.join("|", form.form().getOrDefault(name, List.of()))));
  }

  /** Returns the settings that say how to read the file. The choice of broad has its own form. */
  public static List<ImportApi.ImportSetting> mappingSettings(ImportReview review) {
    return review.mapping().stream()
        .filter(each -> !each.name().equals(ImportApi.DISCLOSURE_SETTING_NAME))
        .toList();
  }

  /** Returns the settings for which the page does not already show a question. */
  public static List<ImportApi.ImportSetting> settingsWithoutQuestion(ImportReview review) {
    List<String> asked =
        Objects.requireNonNull(review.spreadsheet()).questions().stream()
            .map(SpreadsheetViews.ImportQuestion::setting)
            .toList();
    return mappingSettings(review).stream().filter(each -> !asked.contains(each.name())).toList();
  }

  /** Returns the value of one setting of a review, or the empty string. */
  public static String settingOf(ImportReview review, String name) {
    return review.mapping().stream()
        .filter(setting -> setting.name().equals(name))
        .map(ImportApi.ImportSetting::value)
        .findFirst()
        .orElse("");
  }

  /** Returns the unread columns that the officer has yet to dismiss, as many as a form can hold. */
  public static List<SpreadsheetViews.UnreadColumn> undismissedColumns(
      SpreadsheetViews.SpreadsheetSummary sheet) {
    return sheet.unread().stream()
        .filter(column -> !column.dismissed())
        .limit(SpreadsheetViews.ROWS_PER_PAGE)
        .toList();
  }

  /** Returns the answers to a question. Those that name a source or a shape are translated. */
  public static List<Option> answerOptions(
      PageContext page, SpreadsheetViews.ImportQuestion question) {
    if (!question.setting().endsWith("-source")
        && !Set.of("points", "airports", "local-times").contains(question.setting())) {
      return Option.of(question.choices(), each -> each);
    }
    return question.choices().stream()
        .map(each ->
            new Option(
                each, page.word("spreadsheet.choice", each.substring(each.lastIndexOf(',') + 1))))
        .toList();
  }

  /** Returns the keys of the preselected rows that this page of the review does not show. */
  public static List<String> preselectedOnOtherPages(
      ImportReview review, SpreadsheetViews.SpreadsheetSummary sheet) {
    Set<String> shown = new HashSet<>(review.items().stream().map(ImportItem::key).toList());
    return sheet.preselected().stream().filter(key -> !shown.contains(key)).toList();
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
        itemListUrl(file, "", 1),
        PAGE_PATH);
  }

  private static Request toRequest(ImportItem item) {
    return Objects.<Request>requireNonNull(item.end() == null ? item.declare() : item.end());
  }

  private static FormResponse declareSelectedItems(LineApi api, Pages.Request form) {
    Set<String> keys = Set.copyOf(form.form().getOrDefault("ticked", List.of()));
    ImportReview review =
        api.imports().reviewImport(buildQuery(form.formField("id"), form::formField, List.of()));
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
    List<Reply> replies = api.submitAll(chosen.stream().map(ImportPage::toRequest).toList());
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
            itemListUrl(review.file(), form.formField("find"), review.items().getFirst().number()))
        : new FormResponse(FormResult.refused(RefusalCodes.IMPORT_INCOMPLETE, result), PAGE_PATH);
  }
}
