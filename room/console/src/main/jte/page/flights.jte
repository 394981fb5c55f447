<%-- The board of flights. --%>
@import hotline.api.request.Right
@import hotline.console.notice.FlightBoard
@import hotline.console.page.TableRows
@import hotline.api.view.LineAction
@param hotline.console.page.PageContext page
!{var board = FlightBoard.of(page);}
!{long conflicts = page.activeConflicts().count();}
!{var columns = page.textColumns("flights.board.columns");}
!{int end = board.first() + board.rows().size();}
<main class="page" id="main">
  <section class="pane" aria-labelledby="ht">
    <header>
      <h2 id="ht"><span id="ht-count" data-live>${page.hasUrgentProfile() && conflicts == 0 ? page.text("profile.not-checked", page.line().urgentProfile().displayName()) : page.text("flights.count", conflicts, board.total())}</span></h2>
      <div id="ht-resolve" data-live>
        @if(conflicts > 0 && page.offers(Right.SPEAK) && page.permissions().allows(LineAction.MOVE))@template.plan.resolve(page)@endif
      </div>
    </header>
    <form class="foot row" method="get" action="/flights">
      <label class="field">${page.text("flights.filter")} <input name="q" value="${page.submittedValue("q")}" dir="auto"></label>
      <select name="show" aria-label="${page.text("flights.show")}">
        @for(var scope : FlightBoard.Scope.values())
          <option value="${scope}" selected="${scope == FlightBoard.scopeOf(page)}">${page.word("flights.show", scope)}</option>
        @endfor
      </select>
      <select name="sort" aria-label="${page.text("flights.order")}">
        @for(var order : FlightBoard.Order.values())
          <option value="${order}" selected="${order == FlightBoard.orderOf(page)}">${page.word("flights.order", order)}</option>
        @endfor
      </select>
      <label class="field">
        <input type="checkbox" name="over" value="yes" checked="${page.submittedValue("over").equals("yes")}">
        ${page.text("flights.over")}
      </label>
      @if(page.isReplay())<input type="hidden" name="at" value="${page.now().toString()}">@endif
      <button class="btn">${page.text("flights.apply")}</button>
    </form>
    <div class="scroll" id="table" tabindex="0" role="group" aria-labelledby="ht" data-live>
      @if(board.rows().isEmpty())
        <p class="foot soft">${page.text("flights.no-match")}</p>
      @else
        !{gg.jte.Content rows = @`@for(var row : board.rows())@template.notice.row(page, row)@endfor`;}
        <table class="cards board">
          <thead><tr>@for(String column : columns)<th scope="col">${column}</th>@endfor</tr></thead>
          <tbody>${new TableRows(columns, rows)}</tbody>
        </table>
      @endif
      @if(board.total() > FlightBoard.ROWS_MAX)
        <p class="foot row">
          <span class="soft">${page.text("flights.rows", board.first() + 1, end, board.total())}</span>
          @if(board.first() > 0)<a class="btn" href="${board.urlFrom(board.first() - FlightBoard.ROWS_MAX)}">${page.text("flights.previous")}</a>@endif
          @if(end < board.total())<a class="btn" href="${board.urlFrom(end)}">${page.text("flights.following")}</a>@endif
        </p>
      @endif
    </div>
    @template.map.places(page)
  </section>
</main>
