<%-- The day board. The panel of the selected flight is shown below the rows, but precedes them for the keyboard. --%>
@import hotline.api.request.Right
@import hotline.api.view.LineAction
@import hotline.console.board.BoardAxis
@import hotline.console.notice.FlightBoard
@param hotline.console.page.PageContext page
!{var board = FlightBoard.of(page);}
!{var axis = BoardAxis.of(board);}
!{long conflicts = page.activeConflicts().count();}
!{long arranged = page.activeConflicts().filter(each -> each.arranged()).count();}
!{boolean filters = FlightBoard.FILTER_FIELDS.stream().anyMatch(name -> !page.submittedValue(name).isEmpty());}
<main class="day" id="main">
  @for(var row : board.own().selected().stream().toList())@template.board.selected(page, board, row)@endfor
  <section class="pane day-list" aria-labelledby="ht">
    <header>
      <h2 id="ht"><span id="ht-count" data-live>${page.hasUrgentProfile() && conflicts == 0 ? page.text("profile.not-checked", page.line().urgentProfile().displayName()) : page.text("flights.count", board.conflictCount(), board.total())}@if(arranged > 0) · ${page.text("flights.arranged", arranged)}@endif</span></h2>
      <div id="ht-resolve" data-live>
        @if(conflicts > arranged && page.offers(Right.SPEAK) && page.permissions().allows(LineAction.MOVE))@template.plan.resolve(page)@endif
      </div>
      <details class="day-filter" open="${filters}">
        <summary>${page.text("flights.filter")}</summary>
        <form class="row" method="get" action="/flights">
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
        </form>
      </details>
    </header>
    <div class="scroll" tabindex="0" role="group" aria-labelledby="ht">
      <div id="table" data-live>
        @if(board.total() == 0)<p class="foot soft">${page.text("flights.no-match")}</p>@endif
        @if(!board.own().all().isEmpty())@template.board.group(page, board, board.own(), axis)@endif
        @if(!board.others().all().isEmpty())
          <details class="others" id="others" open="${board.showsOthers()}">
            <summary>
              <span>${page.text("board.others", board.others().all().size())}</span>
              !{gg.jte.Content bars = @`
                @for(var bar : axis.unionOf(board.others().all()))<rect class="stay" x="${bar.x()}" width="${bar.width()}" y="35%" height="30%" rx="3"/>@endfor
              `;}
              @template.board.lane(axis, page.partyStyleCode(board.others().all().getFirst().notice().party()), board.others().all(), bars)
            </summary>
            @template.board.group(page, board, board.others(), axis)
          </details>
        @endif
      </div>
      @template.map.places(page)
    </div>
  </section>
</main>
