package hotline.line.evidence.bundle;

import java.util.List;

/** Builds an HTML page, escaping every text that is added. */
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

  private final StringBuilder html;

  HtmlPage(String title) {
    html = new StringBuilder(HEAD_HTML);
    html.append("<title>").append(escape(title)).append("</title>\n").append(STYLE_HTML);
    html.append("<h1>").append(escape(title)).append("</h1>\n");
  }

  /** Adds a section heading. */
  HtmlPage addHeading(String heading) {
    html.append("<h2>").append(escape(heading)).append("</h2>\n");
    return this;
  }

  /** Adds a paragraph. */
  HtmlPage addParagraph(String text) {
    html.append("<p>").append(escapeAndIsolateDirection(text)).append("</p>\n");
    return this;
  }

  /** Adds a highlighted paragraph. */
  HtmlPage addWarning(String text) {
    html.append("<p class=\"bad\">").append(escapeAndIsolateDirection(text)).append("</p>\n");
    return this;
  }

  /** Adds a table. Every row must have as many cells as the header. */
  HtmlPage addTable(List<String> header, List<List<String>> rows) {
    html.append("<table><thead><tr>");
    header.forEach(each -> html.append("<th scope=\"col\">").append(escape(each)).append("</th>"));
    html.append("</tr></thead><tbody>\n");
    for (List<String> row : rows) {
      html.append("<tr>");
      row.forEach(
          each -> html.append("<td>").append(escapeAndIsolateDirection(each)).append("</td>"));
      html.append("</tr>\n");
    }
    html.append("</tbody></table>\n");
    return this;
  }

  /** Returns the complete document. */
  String build() {
    return html + "</body></html>\n";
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
