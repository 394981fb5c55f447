<%-- One flight on the board, with its actions. --%>
@import hotline.api.request.Right
@import hotline.api.view.NoticeStatus
@import hotline.console.conflict.ConflictText
@import hotline.console.notice.FlightBoard
@import hotline.console.notice.NoticePage
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param FlightBoard.Row row
!{var flight = row.flight();}
!{var notice = row.notice();}
!{boolean over = NoticePage.isOver(page, notice);}
!{boolean alarming = !row.conflicts().isEmpty() || NoticePage.isOffPlan(notice);}
!{String remark = over ? null : NoticePage.remarkKey(page, notice);}
<tr id="flight-${notice.entity()}" class="${over ? "past" : alarming ? "p2" : null}" aria-current="${row.isSelected() ? "true" : null}">
  <th scope="row">
    ${page.partyBadge(notice.party(), false)} ${flight.link()}
    <p class="note">${notice.category()}@if(notice.broad() != null) · ${page.word("broad.choice", "broad")}@endif @template.notice.mode(page, notice.mode())</p>
  </th>
  <td class="nw">
    ${flight.times()}
    <p class="note">${flight.hasEnded() ? "" : Format.describeStart(flight.start(), flight.end(), page.now())}</p>
  </td>
  <td class="full">
    ${flight.where()}
    @for(var disclosed : flight.disclosedPart().stream().toList())<p class="note">${disclosed}</p>@endfor
  </td>
  <td>${flight.levels()}</td>
  <td>
    ${NoticePage.isOffPlan(notice) ? AlarmShapes.renderLabelledShape("p2", flight.state()) : flight.state()}
    @if(remark != null)<p class="note">${page.text(remark)}</p>@endif
    @if(row.isSelected() && page.result() != null && page.result().isQueued())
      <p>${AlarmShapes.renderLabelledShape("p3", page.localise(page.result().heading()))}</p>
    @endif
  </td>
  <td>
    !{var meetings = hotline.console.notice.FlightMeetings.unintendedOf(page, notice.entity());}
    @template.notice.meetingMark(page, notice.entity(), meetings)
    @for(var conflict : row.conflicts().stream().limit(3).map(each -> new ConflictText(page, each)).toList())
      <a class="conflict-link" href="${conflict.mapUrl()}">${AlarmShapes.renderLabelledShape("p2", Format.isolateValue(conflict.name()))}</a>
    @else
      @if(meetings.isEmpty())<span class="soft">${page.text(page.hasUrgentProfile() ? "flights.not-checked" : "page.none")}</span>@endif
    @endfor
    @if(row.conflicts().size() > 3)${Format.isolateValue("+" + (row.conflicts().size() - 3))}@endif
  </td>
  <td class="actions">
    @if(notice.own() && page.offers(Right.SPEAK))
      <div class="row">
        @if(notice.state() == NoticeStatus.ACCEPTED && !over)
          @template.notice.state(page, notice, NoticeStatus.ACTIVATED, page.text("flight.report.activated"), "btn")
        @endif
        @if(!over && NoticePage.canAmend(page, notice))<a class="btn quiet" href="/notices/${notice.entity()}/amend">${page.text("notice.amend")}</a>@endif
        @if(over && NoticePage.canRepeat(page, flight))<a class="btn quiet" href="/notices/${notice.entity()}/repeat">${page.text("flight.repeat")}</a>@endif
        @if(!flight.hasEnded())@template.notice.end(page, flight, "btn quiet")@endif
      </div>
    @endif
  </td>
</tr>
