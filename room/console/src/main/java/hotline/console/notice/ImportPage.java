package hotline.console.notice;

import hotline.api.input.TypedInput;
import hotline.api.query.ImportApi;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.view.SpreadsheetViews;
import hotline.console.page.FormResult;
import hotline.console.page.Option;
import hotline.console.page.PageContext;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The page that imports notices from a file: its addresses, and the settings of the file. {@link
 * ImportTable} presents the items, and {@link ImportActions} handles the forms.
 *
 * @param table null until a file has been read
 * @param failure the reason why the file cannot be displayed
 */
public record ImportPage(@Nullable ImportTable table, @Nullable Sentence failure) {
  public static final String PAGE_PATH = "/notices/import";

  /** Returns the page for the file that was just uploaded, or for the one that the URL names. */
  public static ImportPage of(PageContext page) {
    FormResult last = page.result();
    String id =
        last != null && last.reply().id() != null ? last.reply().id() : page.submittedValue("id");
    if (id.isEmpty()) {
      return new ImportPage(null, null);
    }
    try {
      var shown =
          page.api().imports().displayImport(buildQuery(id, page::submittedValue, List.of()));
      return new ImportPage(new ImportTable(page, shown), null);
    } catch (BadInput e) {
      return new ImportPage(null, e.sentence());
    }
  }

  /** Returns whether the last form only read a file, which the review itself makes plain. */
  public static boolean wasJustRead(PageContext page) {
    FormResult last = page.result();
    return last != null && last.sentence().key().equals("import.was-read");
  }

  static ImportQuery buildQuery(String id, Function<String, String> typed, List<String> mapping) {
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

  /** Returns the properties of the file from which a field can be taken. */
  public static List<Option> sourcePropertyOptions(PageContext page, ImportReview review) {
    List<Option> options = new ArrayList<>(Option.of(review.properties(), name -> name));
    options.addFirst(new Option(ImportApi.NO_PROPERTY, page.text("import.not-from-file")));
    return options;
  }

  /**
   * Returns the settings that say how to read the file. Broad and the encoding have their own
   * forms.
   */
  public static List<ImportApi.ImportSetting> mappingSettings(ImportReview review) {
    return review.mapping().stream()
        .filter(each -> !each.name().equals(ImportApi.DISCLOSURE_SETTING_NAME))
        .filter(each -> !each.name().equals(ImportApi.ENCODING_SETTING_NAME))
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

  /** Returns the values of a setting that has fixed choices, and otherwise an empty list. */
  public static List<Option> choiceOptions(PageContext page, String setting) {
    List<String> choices =
        switch (setting) {
          case SpreadsheetViews.ENDS_SETTING -> SpreadsheetViews.ENDS_CHOICES;
          case SpreadsheetViews.LEGS_SETTING -> SpreadsheetViews.LEGS_CHOICES;
          default -> List.of();
        };
    return choices.stream().map(it -> new Option(it, page.word("spreadsheet.choice", it))).toList();
  }

  /** Returns the answers to a question. Those that name a source or a shape are translated. */
  public static List<Option> answerOptions(
      PageContext page, SpreadsheetViews.ImportQuestion question) {
    if (!question.previews().isEmpty()) {
      return Option.of(
          question.choices(),
          each ->
              page.text(
                  "import.encoding-choice",
                  each,
                  question.previews().get(question.choices().indexOf(each))));
    }
    if (!question.setting().endsWith("-source")
        && !Set.of("points", "airports", "local-times", SpreadsheetViews.ENDS_SETTING)
            .contains(question.setting())) {
      return Option.of(question.choices(), each -> each);
    }
    return question.choices().stream()
        .map(each ->
            new Option(
                each, page.word("spreadsheet.choice", each.substring(each.lastIndexOf(',') + 1))))
        .toList();
  }
}
