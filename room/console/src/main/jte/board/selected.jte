<%-- The panel of the selected flight. --%>
@import hotline.api.query.TakeOffApi.TakeOffStage
@import hotline.api.request.Right
@import hotline.api.view.NoticeStatus
@import hotline.console.board.SelectedFlight
@import hotline.console.conflict.ConflictText
@import hotline.console.notice.FlightBoard
@import hotline.console.notice.NoticePage
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param FlightBoard board
@param FlightBoard.Row row
!{var flight = row.flight();}
!{var notice = row.notice();}
!{boolean acts = page.offers(Right.SPEAK) && !NoticePage.isOver(page, notice);}
<section class="pane sortie-panel" id="selected" aria-labelledby="selected-name" data-live>
  <header>
    <h2 id="selected-name">${Format.isolateValue(flight.name())}</h2>
    <p class="note">${flight.where()}</p>
    @for(var conflict : row.conflicts().stream().limit(3).map(each -> new ConflictText(page, each)).toList())
      <a class="conflict-link" href="${conflict.mapUrl()}">${AlarmShapes.renderLabelledShape("p2", Format.isolateValue(conflict.name()))}</a>
    @endfor
    @if(row.conflicts().size() > 3)${Format.isolateValue("+" + (row.conflicts().size() - 3))}@endif
    @template.notice.meetingMark(page, notice.entity(), row.meetings())
    <a href="${page.noticeUrl(notice.entity())}">${page.text("todo.details")}</a>
    @if(acts && NoticePage.canAmend(page, notice))
      <a class="btn quiet" href="/notices/${notice.entity()}/amend?answers=${NoticePage.openConflictMessageId(row.conflicts())}">${page.text("notice.amend")}</a>
    @endif
    @if(acts && notice.state() == NoticeStatus.ACCEPTED)@template.notice.end(page, flight, "btn quiet")@endif
    <a class="btn quiet" href="${board.urlFrom(board.own(), board.own().first())}">${page.text("board.close")}</a>
  </header>
  @for(var selected : SelectedFlight.of(board, row).stream().toList())
    !{var takeOff = selected.takeOff().orElse(null);}
    !{boolean isChange = takeOff != null && (takeOff.stage() == TakeOffStage.CHANGE_CHECKED || takeOff.stage() == TakeOffStage.CHANGE_NOT_RECORDED);}
    @template.takeoff.change(page, notice)
    @if(takeOff != null && isChange)
      <div class="chosen-move" id="departure">@template.takeoff.card(page, takeOff)</div>
    @elseif(takeOff != null && takeOff.answer() != null)
      <div class="chosen-move" id="departure">
        <p>${page.text("board.take-off-now")} <b>${page.localise(takeOff.answer().headline())}</b></p>
        @template.takeoff.options(page, notice.entity(), takeOff.answer())
      </div>
    @elseif(takeOff != null)
      <p class="chosen-move" id="departure"><span>${takeOff.stage() == TakeOffStage.WAITING ? page.text("take-off.waiting.why", takeOff.planned()) : page.text("board.overdue")}</span></p>
    @endif
    @if(takeOff == null || isChange || !selected.hasStarted())
      @template.board.outlook(page, selected)
      @template.board.choice(page, selected)
    @endif
  @endfor
</section>
