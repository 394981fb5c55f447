<%-- The report of a day. It stays as it was loaded, while the frame around it is live. --%>
@import hotline.api.request.Right
@import hotline.api.report.ReportTables
@import hotline.console.page.Format
@import hotline.console.page.Texts
@import hotline.console.report.ReportPage
@param hotline.console.page.PageContext page
!{var view = ReportPage.of(page);}
!{var report = view.report();}
<main class="page report" id="main" data-updates="${ReportPage.FRAME_URL}">
  <div class="row noprint">
    @template.report.day(page, view, ReportPage.PATH)
    @if(report != null)
      <button class="btn" type="button" data-print>${page.text("picture.print")}</button>
      <a class="btn" href="/report.xlsx?day=${report.day()}" download="report-${report.day()}.xlsx">${page.text("report.workbook")}</a>
      @if(page.offers(Right.SPEAK) && !report.flights().isEmpty())
        <a class="btn" href="/report/repeat?day=${report.day()}">${page.text("report.repeat.title")}</a>
      @endif
      <a href="/flights/past">${page.text("flights.past.title")}</a>
    @endif
  </div>
  @if(report != null)
    !{var words = new ReportTables(report);}
    @template.part.pane("report-summary", page.localise(Format.date(ReportPage.startOf(report))), aside = page.localise(words.describeOrigin()), body = @`
      <div class="stack tight">@for(var line : words.summary())<p>${page.localise(line)}</p>@endfor</div>
      @for(var gap : report.gaps())<p class="motion p2">${page.localise(gap)}</p>@endfor
    `)
    @for(var table : words.tables())
      @if(!table.rows().isEmpty())
        @template.part.table(table.key().replace('.', '-'), page.localise(table.title()), table.columns(Texts.language()), rows = @`
          @for(var row : table.rows())
            <tr><th scope="row">${page.localise(row.getFirst())}</th>@for(var cell : row.subList(1, row.size()))<td class="${cell.length() > 24 ? "full" : "nw"}">${page.localise(cell)}</td>@endfor</tr>
          @endfor
        `)
      @endif
    @endfor
  @endif
</main>
