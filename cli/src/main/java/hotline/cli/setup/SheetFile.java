package hotline.cli.setup;

import hotline.api.query.TermsSheetApi;
import hotline.api.request.TermsRequest;
import hotline.text.json.ParserFactories;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.toml.TomlFactory;
import tools.jackson.dataformat.toml.TomlMapper;

/**
 * Reads and writes a sheet of terms as a TOML file, with a comment for every clause, so that it can
 * be changed in any editor.
 */
public final class SheetFile {
  private static final String BASE_TERMS_KEY = "after";
  private static final TomlMapper TOML =
      new TomlMapper(ParserFactories.configure(TomlFactory.builder()).build());

  private SheetFile() {}

  /** Formats a complete sheet as TOML. */
  public static String formatToml(TermsSheetApi.Sheet sheet) {
    StringBuilder out = new StringBuilder();
    out.append("# Terms ").append(sheet.number());
    out.append(sheet.after() == null ? ", the first" : ", drafted from those in force")
        .append(".\n");
    out.append(
        "# Edit the clauses that you want to change. A clause that you omit keeps its value.\n");
    out.append("# Then: hotline terms check FILE (shows the changes; nothing is sent)\n");
    out.append("#       hotline terms propose FILE (proposing also signs the terms)\n\n");
    if (sheet.after() != null) {
      out.append("# The terms from which this sheet was drafted. Do not change this value.\n");
      out.append(BASE_TERMS_KEY + " = ").append(quote(sheet.after())).append('\n');
    }
    for (TermsSheetApi.Clause clause : sheet.clauses()) {
      out.append("\n# ").append(clause.number()).append("  ").append(clause.what());
      out.append(clause.form().isEmpty() ? "" : ": " + clause.form()).append(".\n");
      out.append(clause.name()).append(" = ").append(formatValues(clause)).append('\n');
    }
    return out.toString();
  }

  private static String formatValues(TermsSheetApi.Clause clause) {
    if (!clause.many()) {
      return quote(clause.values().isEmpty() ? "" : clause.values().getFirst());
    }
    return clause.values().isEmpty()
        ? "[]"
        : clause.values().stream()
            .map(value -> "  " + quote(value) + ",\n")
            .collect(Collectors.joining("", "[\n", "]"));
  }

  private static String quote(String text) {
    // A JSON string is also a valid TOML string, except that TOML requires DEL to be escaped.
    return TOML.valueToTree(text).toString().replace("\177", "\\u007f");
  }

  /**
   * Returns whether a file contains encoded terms rather than a sheet. No text file begins with the
   * first byte of a CBOR map.
   */
  public static boolean isEncodedTerms(byte[] file) {
    return file.length > 0 && (file[0] & 0xe0) == 0xa0;
  }

  /**
   * Parses a sheet.
   *
   * @throws IllegalArgumentException if the text is not a valid sheet; the message is suitable for
   *     the user
   */
  public static TermsRequest.Sheet parseToml(String text) {
    JsonNode root;
    try {
      root = TOML.readTree(text);
    } catch (JacksonException e) {
      var at = e.getLocation();
      String where =
          at == null ? "" : "line " + at.getLineNr() + ", column " + at.getColumnNr() + ": ";
      throw new IllegalArgumentException(where + e.getOriginalMessage(), e);
    }
    List<TermsRequest.SheetClause> clauses = new ArrayList<>();
    String after = null;
    for (Map.Entry<String, JsonNode> clause : root.properties()) {
      if (clause.getKey().equals(BASE_TERMS_KEY)) {
        after = parseText(clause.getKey(), clause.getValue());
      } else {
        clauses.add(
            new TermsRequest.SheetClause(
                clause.getKey(), parseTextList(clause.getKey(), clause.getValue())));
      }
    }
    if (clauses.isEmpty()) {
      throw new IllegalArgumentException("it has no clause");
    }
    return new TermsRequest.Sheet(after, clauses, null);
  }

  private static List<String> parseTextList(String name, JsonNode value) {
    if (!value.isArray()) {
      return List.of(parseText(name, value));
    }
    List<String> all = new ArrayList<>();
    for (JsonNode each : value) {
      all.add(parseText(name, each));
    }
    return all;
  }

  private static String parseText(String name, JsonNode value) {
    if (!value.isValueNode()) {
      throw new IllegalArgumentException(
          name + ": write a text in quotes, or a list of texts: [\"one\", \"two\"].");
    }
    if (value.isFloatingPointNumber()) {
      // TOML would turn 10.000 into 10.0.
      throw new IllegalArgumentException(name + ": write the number in quotes.");
    }
    return value.asString();
  }
}
