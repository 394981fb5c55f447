package hotline.console.page;

import gg.jte.Content;
import gg.jte.TemplateOutput;
import java.util.List;

/**
 * The rows of a table. Each cell from the third on is tagged with its column's name, which is
 * displayed on narrow screens.
 */
public final class TableRows implements Content {
  private final StringBuilder markup = new StringBuilder();

  /**
   * Renders {@code rows}, in which each row must have one {@code th} followed by a {@code td} for
   * each further column.
   */
  public TableRows(List<String> columns, Content rows) {
    StringBuilder written = new StringBuilder();
    Html.of(rows).appendTo(written);
    // Values are already escaped, so every "<td" comes from the template.
    String[] cells = written.toString().strip().split("<td", -1);
    markup.append(cells[0]);
    int column = 0;
    for (int i = 1; i < cells.length; i++) {
      column = cells[i - 1].contains("<tr") ? 1 : column + 1;
      markup.append("<td");
      if (column > 1) {
        Html.text(columns.get(column)).appendTo(markup.append(" data-k=\""));
        markup.append('"');
      }
      markup.append(cells[i]);
    }
  }

  public boolean isEmpty() {
    return markup.isEmpty();
  }

  @Override
  public void writeTo(TemplateOutput out) {
    out.writeContent(markup.toString());
  }
}
