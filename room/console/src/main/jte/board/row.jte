<%-- One flight on the board, with the buttons for its next step. The name of this party's flight selects it. --%>
@import hotline.api.request.Right
@import hotline.api.view.NoticeStatus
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
!{boolean alarming = !row.conflicts().isEmpty() || !row.keepOutEntries().isEmpty() || NoticePage.isOffPlan(notice);}
!{boolean hasLeft = !over && notice.broad() != null && notice.broad().tookOff() != null;}
!{String remark = over ? null : NoticePage.remarkKey(page, notice);}
<tr id="flight-${notice.entity()}" class="${over ? "past" : alarming ? "p2" : null}" aria-current="${row.isSelected() ? "true" : null}">
  <th scope="row">
    <a href="${notice.own() ? board.urlSelecting(notice.entity(), "") : page.noticeUrl(notice.entity())}">${Format.isolateWrappableValue(flight.name())}</a>
    @template.notice.mode(page, notice.mode())
  </th>
  <td class="where">
    <p>@if(notice.broad() != null)<b>${page.word("broad.choice", "broad")}</b> · @endif${flight.levels()} · ${flight.where()} · ${notice.category()}</p>
    @for(var disclosed : flight.disclosedPart().stream().toList())<p>${disclosed}</p>@endfor
    @if(!row.keepOutEntries().isEmpty())<p class="remark">${page.text("keep-out.name")}</p>@endif
    @if(remark != null)<p class="remark">${page.text(remark)}</p>@endif
    @if(row.isSelected() && page.result() != null && page.result().isQueued())
      <p class="remark">${AlarmShapes.renderLabelledShape("p3", page.localise(page.result().heading()))}</p>
    @endif
  </td>
  <td class="when">
    <span class="hide">
      ${flight.times()}
      @for(var conflict : row.conflicts().stream().limit(3).toList()) · ${page.text(conflict.arranged() ? "board.conflict.arranged" : "board.conflict", Format.isolateValue(new ConflictText(page, conflict).name()))}@endfor
      @for(var met : row.meetings().stream().limit(3).toList()) · ${page.text("meeting.mark", Format.isolateValue(met.name()))}@endfor
      @if(row.conflicts().isEmpty() && page.hasUrgentProfile()) · ${page.text("flights.not-checked")}@endif
    </span>
    !{var bar = axis.barOf(row);}
    !{var caption = axis.captionOf(row);}
    @template.board.lane(axis, page.partyStyleCode(notice.party()), java.util.List.of(row), bars = @`
      <rect x="${bar.x()}" width="${bar.width()}" y="50%" height="16%" rx="2"/>
      @for(var stay : axis.staysOf(row))<rect x="${stay.x()}" width="${stay.width()}" y="38%" height="40%" rx="2"/>@endfor
      <text x="${caption.x()}" dx="${caption.dx()}" y="50%" dy="4" text-anchor="${caption.anchor()}">${Format.periodText(row.start(), flight.end(), page.now())}</text>
    `)
  </td>
  <td class="state">${NoticePage.isOffPlan(notice) ? AlarmShapes.renderLabelledShape("p2", flight.state()) : hasLeft ? page.text("board.took-off") : flight.state()}</td>
  <td class="actions">
    @if(notice.own() && page.offers(Right.SPEAK))
      @if(!over && !hasLeft && NoticePage.mayBeOnGround(notice))@template.takeoff.ready(page, notice.entity(), "btn")@endif
      @if(notice.state() == NoticeStatus.ACCEPTED && !over)
        @if(row.offersFlying(page.now()))@template.notice.state(page, notice, NoticeStatus.ACTIVATED, page.text("flight.report.activated"), "btn quiet")@endif
      @elseif(!flight.hasEnded())
        @template.notice.end(page, flight, "btn quiet")
      @endif
      @if(over && NoticePage.canRepeat(page, flight))<a class="btn quiet" href="/notices/${notice.entity()}/repeat">${page.text("flight.repeat")}</a>@endif
    @endif
  </td>
</tr>
