<%-- One flight on the board, in one line. The name of this party's flight selects it. --%>
@import hotline.api.request.Right
@import hotline.console.board.BoardLane
@import hotline.console.conflict.ConflictText
@import hotline.console.notice.FlightBoard
@import hotline.console.notice.NoticePage
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param FlightBoard board
@param FlightBoard.Row row
@param hotline.console.board.BoardAxis axis
!{var flight = row.flight();}
!{var notice = row.notice();}
!{boolean over = NoticePage.isOver(page, notice);}
!{var lane = BoardLane.of(axis, row, hotline.console.board.SelectedFlight.explainsNumbers(board, row));}
!{String remark = row.remark(page);}
!{var caption = remark.isEmpty() ? null : lane.place(remark).orElse(null);}
<tr id="flight-${notice.entity()}" class="${over ? "past" : null}" aria-current="${row.isSelected() ? "true" : null}">
  <th scope="row"><a href="${notice.own() ? board.urlSelecting(notice.entity(), "") : page.noticeUrl(notice.entity())}">${Format.isolateWrappableValue(flight.name())}</a></th>
  @template.lane.route(page, flight)
  <td class="when">
    <span class="hide">
      ${flight.times()}
      @for(var conflict : row.conflicts().stream().limit(3).toList()) · ${page.text(conflict.arranged() ? "board.conflict.arranged" : "board.conflict", Format.isolateValue(new ConflictText(page, conflict).name()))}@endfor
      @for(var met : row.meetings().stream().limit(3).toList()) · ${page.text("meeting.mark", Format.isolateValue(met.name()))}@endfor
      @if(row.conflicts().isEmpty() && page.hasUrgentProfile()) · ${page.text("flights.not-checked")}@endif
    </span>
    @template.lane.lane(lane, page.partyStyleCode(notice.party()), remark = caption)
  </td>
  <td class="state">
    @if(notice.own() && !over && !row.hasLeft() && page.offers(Right.SPEAK) && page.api().urgentOnly().isEmpty())
      @template.takeoff.ready(page, notice.entity(), "ready")
    @elseif(NoticePage.isOffPlan(notice))
      ${AlarmShapes.renderShape("p2")}
    @elseif(!over && notice.broad() != null && row.hasLeft())
      ${page.text("board.took-off")}
    @else
      ${notice.state() == hotline.api.view.NoticeStatus.ACTIVATED ? page.text("board.flying") : flight.state()}
    @endif
  </td>
  @if(!remark.isEmpty())<td class="${caption == null ? "more remark" : "more remark in-lane"}">${remark}</td>@endif
  @for(var disclosed : flight.disclosedPart().stream().toList())<td class="more">${disclosed}</td>@endfor
  @if(row.isSelected() && page.result() != null && page.result().isQueued())
    <td class="more">${AlarmShapes.renderLabelledShape("p3", page.localise(page.result().heading()))}</td>
  @endif
</tr>
