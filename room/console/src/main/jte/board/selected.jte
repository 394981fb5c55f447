<%-- The panel of the selected flight. --%>
@import hotline.api.query.TakeOffApi.TakeOffStage
@import hotline.api.request.Right
@import hotline.console.board.SelectedFlight
@import hotline.console.notice.FlightBoard
@import hotline.console.notice.NoticePage
@import hotline.console.page.Format
@import hotline.console.present.RouteName
@param hotline.console.page.PageContext page
@param FlightBoard board
@param FlightBoard.Row row
!{var flight = row.flight();}
!{var notice = row.notice();}
!{boolean acts = page.offers(Right.SPEAK) && !NoticePage.isOver(page, notice);}
<section class="pane sortie-panel" id="selected" aria-labelledby="selected-name" data-live>
  <header>
    <h2 id="selected-name">${Format.isolateValue(flight.name())}</h2>
    <p class="note">${page.localise(RouteName.of(page, flight))} · ${flight.levels()} · ${flight.times()}</p>
    <a href="${page.noticeUrl(notice.entity())}">${page.text("todo.details")}</a>
    @if(acts && NoticePage.canAmend(page, notice))
      <a href="/notices/${notice.entity()}/amend?answers=${NoticePage.openConflictMessageId(row.conflicts())}">${page.text("notice.amend")}</a>
    @endif
    @template.board.steps(page, row)
    <a href="${board.urlClosing()}">${page.text("board.close")}</a>
  </header>
  @for(var selected : SelectedFlight.of(board, row).stream().toList())
    !{var takeOff = selected.takeOff().orElse(null);}
    !{boolean isChange = takeOff != null && (takeOff.stage() == TakeOffStage.CHANGE_CHECKED || takeOff.stage() == TakeOffStage.CHANGE_NOT_RECORDED);}
    @template.takeoff.change(page, notice)
    @if(takeOff != null && takeOff.stage() == TakeOffStage.CHANGE_CHECKED && takeOff.answer() != null)
      @for(var changed : selected.afterChange(takeOff.answer()).stream().toList())@template.board.outlook(page, changed)@endfor
      <div class="change-answer" id="departure">
        <p role="status"><b>${page.localise(takeOff.answer().headline())}.</b>@for(var reason : takeOff.answer().reasons()) ${page.localise(reason)}@endfor <span class="soft">${page.text("change.note", takeOff.answer().checked())}</span></p>
        @template.takeoff.options(page, notice.entity(), takeOff.answer())
      </div>
    @elseif(takeOff != null && isChange)
      <div class="change-answer" id="departure">@template.takeoff.card(page, takeOff)</div>
    @elseif(takeOff != null && takeOff.answer() != null)
      <div class="chosen-move" id="departure">
        <p>${page.text("board.take-off-now")} <b>${page.localise(takeOff.answer().headline())}</b></p>
        @template.takeoff.options(page, notice.entity(), takeOff.answer())
      </div>
    @elseif(takeOff != null)
      <p class="chosen-move" id="departure"><span>${takeOff.stage() == TakeOffStage.WAITING ? page.text("take-off.waiting.why", takeOff.planned()) : page.text("board.overdue")}</span></p>
    @endif
    @if(takeOff == null || (!isChange && !selected.hasStarted()))
      @template.board.outlook(page, selected, offersLevels = true)
      @template.board.choice(page, selected)
    @endif
  @endfor
</section>
