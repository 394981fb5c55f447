<%-- The day board. A selection leaves room for a short page of this party's rows, and for nothing else. --%>
@import hotline.api.request.Right
@import hotline.api.view.LineAction
@import hotline.console.notice.FlightBoard
@param hotline.console.page.PageContext page
!{var board = FlightBoard.of(page);}
!{var selected = board.selected().orElse(null);}
!{boolean filters = board.showsFilter();}
<main class="day" id="main">
  <section class="pane day-list" aria-label="${page.text("flights.title")}">
    @if(filters)
      <form class="row day-filter" method="get" action="/flights">
        <input name="q" value="${page.submittedValue("q")}" aria-label="${page.text("flights.filter")}" dir="auto">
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
        <button class="btn">${page.text("flights.show")}</button>
        <a href="${page.isReplay() ? "/flights?at=" + page.now() : "/flights"}">${page.text("board.no-filter")}</a>
      </form>
    @endif
    <div class="scroll">
      <div id="table" data-live>
        @if(board.total() == 0)
          <p class="foot soft">${page.text("flights.no-match")} @if(!filters)<a href="${board.urlOfFilter()}">${page.text("flights.filter")}</a>@endif</p>
        @endif
        @if(!board.own().all().isEmpty())@template.board.group(page, board, board.own(), !filters)@endif
        @if(!board.others().all().isEmpty() && selected == null)
          <details class="others" id="others" open="${board.showsOthers()}">
            <summary>${page.text("board.others", board.others().all().size())}</summary>
            @template.board.group(page, board, board.others(), !filters && board.own().all().isEmpty())
          </details>
        @endif
      </div>
      @if(selected == null)@template.map.places(page)@endif
    </div>
  </section>
  @if(selected != null)
    @template.board.selected(page, board, selected)
  @else
    <div id="resolve" data-live>@if(page.activeConflicts().anyMatch(each -> !each.arranged()) && page.offers(Right.SPEAK) && page.permissions().allows(LineAction.MOVE))@template.plan.resolve(page)@endif</div>
  @endif
</main>
