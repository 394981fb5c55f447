package hotline.line.evidence.bundle;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Writes an HTML page, escaping every text that is added. */
final class HtmlPage {
  private static final String HEAD_HTML =
      """
      <!doctype html>
      <html lang="en"><head><meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      """;

  private static final String STYLE_HTML =
      """
      <style>
      body { font: 15px/1.45 system-ui, sans-serif; margin: 2rem auto; max-width: 75rem; padding: 0 1rem; color: #14181d; background: #fff; }
      h1 { font-size: 1.5rem; } h2 { font-size: 1.15rem; margin-top: 2rem; border-bottom: 1px solid #9aa4af; }
      table { border-collapse: collapse; width: 100%; } th, td { border: 1px solid #c6ccd3; padding: .3rem .5rem; text-align: start; vertical-align: top; }
      th { background: #eef1f4; } td { overflow-wrap: anywhere; } .num { font-variant-numeric: tabular-nums; white-space: nowrap; }
      .bad { background: #ffe3e0; } bdi { unicode-bidi: isolate; }
      </style></head><body>
      """;

  private final Consumer<String> out;

  /** Begins a page, which {@link #end} completes. */
  HtmlPage(String title, Consumer<String> out) {
    this.out = out;
    out.accept(HEAD_HTML + "<title>" + escape(title) + "</title>\n" + STYLE_HTML);
    out.accept("<h1>" + escape(title) + "</h1>\n");
  }

  /** Adds a section heading. */
  HtmlPage addHeading(String heading) {
    out.accept("<h2>" + escape(heading) + "</h2>\n");
    return this;
  }

  /** Adds a paragraph. */
  HtmlPage addParagraph(String text) {
    out.accept("<p>" + escapeAndIsolateDirection(text) + "</p>\n");
    return this;
  }

  /** Adds a highlighted paragraph. */
  HtmlPage addWarning(String text) {
    out.accept("<p class=\"bad\">" + escapeAndIsolateDirection(text) + "</p>\n");
    return this;
  }

  /** Adds a table. Every row must have as many cells as the header. */
  HtmlPage addTable(List<String> header, List<List<String>> rows) {
    return addTable(header, rows.stream());
  }

  /** Adds a table whose rows are produced one at a time. */
  HtmlPage addTable(List<String> header, Stream<List<String>> rows) {
    out.accept("<table><thead><tr>");
    header.forEach(each -> out.accept("<th scope=\"col\">" + escape(each) + "</th>"));
    out.accept("</tr></thead><tbody>\n");
    rows.forEachOrdered(row -> {
      StringBuilder html = new StringBuilder("<tr>");
      row.forEach(
          each -> html.append("<td>").append(escapeAndIsolateDirection(each)).append("</td>"));
      out.accept(html + "</tr>\n");
    });
    out.accept("</tbody></table>\n");
    return this;
  }

  void end() {
    out.accept("</body></html>\n");
  }

  /**
   * Escapes a text and isolates its writing direction, so that it cannot reorder the surrounding
   * text.
   */
  private static String escapeAndIsolateDirection(String text) {
    return "<bdi>" + escape(text).replace("\n", "<br>") + "</bdi>";
  }

  private static String escape(String text) {
    StringBuilder escaped = new StringBuilder();
    text.codePoints()
        .forEach(c -> {
          switch (c) {
            case '&' -> escaped.append("&amp;");
            case '<' -> escaped.append("&lt;");
            case '>' -> escaped.append("&gt;");
            case '"' -> escaped.append("&quot;");
            case '\'' -> escaped.append("&#39;");
            default -> escaped.appendCodePoint(c);
          }
        });
    return escaped.toString();
  }
}
