<%-- A pane with a table, or with the sentence "none" if there are no rows. A phone shows each row as a card. --%>
@import gg.jte.Content
@import hotline.console.page.TableRows
@import java.util.List
@param String id
@param Content heading
@param List<String> columns
@param Content rows
@param Content none = null
@param Content aside = null
@param String live = null
!{var cells = new TableRows(columns, rows);}
@template.part.pane(id, heading, aside = aside, live = live, flush = !cells.isEmpty(), body = @`
  @if(cells.isEmpty())
    <p class="soft">${none}</p>
  @else
    <div class="scroll" tabindex="0" role="group" aria-labelledby="${id}">
      <table class="cards">
        <thead><tr>@for(String column : columns)<th scope="col">${column}</th>@endfor</tr></thead>
        <tbody>${cells}</tbody>
      </table>
    </div>
  @endif
`)
