<%-- The tables of a spreadsheet as they were read: the meaning above each column, and the doubtful cells marked.
     They are folded unless a question about them is open. --%>
@import hotline.api.view.SpreadsheetViews
@import hotline.console.page.Format
@import java.util.List
@param hotline.console.page.PageContext page
@param List<SpreadsheetViews.DisplayedTable> tables
@param boolean open = false
<details open="${open}">
  <summary id="ic">${page.text("spreadsheet.cells")}</summary>
  <p class="note">${page.text("spreadsheet.cells.legend")}</p>
  <div class="pane scroll sheet-cells" tabindex="0" role="group" aria-labelledby="ic">
    @for(var table : tables)
      <table>
        @if(!table.titles().isEmpty())
          <caption>@for(var title : table.titles())<p>${Format.userText(title)}</p>@endfor</caption>
        @endif
        <thead>
          <tr>
            <th scope="col">${page.text("spreadsheet.cells.row")}</th>
            @for(var column : table.columns())
              <th scope="col" class="${column.read() ? null : "unread"}">
                <b>${page.localise(column.meaning())}</b>
                <p>${Format.isolateValue(column.letters())}: ${Format.userText(column.heading())}</p>
              </th>
            @endfor
          </tr>
        </thead>
        <tbody>
          @for(var row : table.rows())
            <tr>
              <th scope="row">${row.number()}</th>
              @for(var cell : row.cells())
                <td class="${cell.struck() ? "struck" : null}">
                  @if(cell.doubtful())<mark>${Format.userText(cell.text())}</mark>@else${Format.userText(cell.text())}@endif
                </td>
              @endfor
            </tr>
          @endfor
        </tbody>
      </table>
    @endfor
  </div>
</details>
