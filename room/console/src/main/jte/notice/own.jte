<%-- The forms of an own flight. They offer only what the flight's state and its conflicts allow. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.view.FlightViews
@import hotline.api.view.NoticeStatus
@import hotline.console.notice.NoticePage
@import java.util.List
@import hotline.api.view.LineAction
@param hotline.console.page.PageContext page
@param hotline.console.present.FlightText flight
@param List<FlightViews.Conflict> conflicts
!{var notice = flight.notice();}
!{String answers = NoticePage.openConflictMessageId(conflicts);}
!{boolean inConflict = conflicts.stream().anyMatch(each -> NoticePage.isOpen(page, each));}
!{var permissions = page.permissionsFor(notice.entity());}
!{var shift = page.form(NoticeRequest.Shift.class, notice.entity()).withFields("feet");}
@template.part.pane("nw", page.text("flight.actions"), live = "actions", body = @`
  @if(flight.hasEnded())
    <p class="soft">${page.text("flight.has-ended")}</p>
  @else
    @if(notice.state() == NoticeStatus.ACCEPTED)@template.part.refused(page, LineAction.ACTIVATE, permissions)@endif
    @if((inConflict || !hotline.console.notice.FlightMeetings.unintendedOf(page, notice.entity()).isEmpty()) && permissions.allows(LineAction.MOVE))<div data-key="find">@template.notice.find(page, notice, answers)</div>@endif
    !{var exact = inConflict ? hotline.console.notice.BroadText.exactPreview(page, notice) : null;}
    @if(exact != null)<div class="stack tight offer" data-key="exact">@template.notice.exactOffer(page, notice.entity(), exact)</div>@endif
    @if(notice.broad() != null)<p class="note" data-key="broad">${page.text("broad.due.why")}</p>@endif
    <div class="row" data-key="state">
      @if(!notice.phase().hasLeft())@template.takeoff.ready(page, notice.entity(), "btn big")@endif
      @if(notice.state() == NoticeStatus.ACCEPTED && notice.broad() != null)
        @template.notice.state(page, notice, NoticeStatus.ACTIVATED, page.text("strip.activate", hotline.console.page.Format.isolateValue(flight.name())), "btn big")
      @elseif(notice.state() == NoticeStatus.ACCEPTED && NoticePage.asksWhenItLeft(page, notice, flight.start()))
        @template.takeoff.when(page, notice.entity(), notice.version(), flight.start(), "btn big")
      @elseif(notice.state() == NoticeStatus.ACCEPTED || notice.state() == NoticeStatus.NONCONFORMING)
        @template.notice.state(page, notice, NoticeStatus.ACTIVATED, page.text("flight.report.activated"), inConflict ? "btn big" : "btn go big")
      @endif
      @if(NoticePage.canAmend(page, notice))
        <a class="btn big" href="/notices/${notice.entity()}/amend?answers=${answers}">${page.text("notice.amend")}</a>
      @endif
      @template.notice.end(page, flight, "btn big")
    </div>
    @template.takeoff.change(page, notice)
    @if(notice.state() != NoticeStatus.CONTINGENT)
      <div class="row" data-key="off-plan">
        @if(notice.phase().hasLeft() && NoticePage.trackedConformanceOf(page, notice.entity()).isPresent())@template.takeoff.asFlown(page, notice.entity(), "btn big")@endif
        @if(notice.state() != NoticeStatus.NONCONFORMING)
          @template.notice.state(page, notice, NoticeStatus.NONCONFORMING, page.text("flight.report.nonconforming"), "btn big")
        @endif
        @template.part.contingent(page, form = @`@template.notice.state(page, notice, NoticeStatus.CONTINGENT, page.word("traffic.report", NoticeStatus.CONTINGENT), "btn big")`)
      </div>
    @endif
  @endif
  @if(NoticePage.canRepeat(page, flight))
    <p data-key="repeat"><a class="btn" href="${hotline.console.report.ReportPage.repeatUrl(notice.entity(), flight.start())}">${page.text("flight.repeat")}</a></p>
  @endif
`)
<div class="contents casework" id="flight-forms" data-live>
  @if(!flight.hasEnded())
    @template.part.pane("ns", page.text("flight.move"), body = @`
      <p>${page.text("notice.move.from", notice.version(), flight.levels(), flight.times())}</p>
      @if(permissions.allows(LineAction.MOVE))
        @template.part.form(shift, body = @`
          @template.part.hidden(shift, "version", notice.version())
          @template.part.hidden(shift, "answers", answers)
          @template.part.field(shift, "feet", page.text("notice.move.feet"), max = 16)
          @template.part.field(shift, "seconds", page.text("notice.move.time"), max = 16)
          <button class="btn big">${page.text("notice.move.send")}</button>
        `)
      @else
        @template.part.refused(page, LineAction.MOVE, permissions)
      @endif
      @template.plan.locks(page, notice)
    `)
    @template.takeoff.time(page, notice)
    @template.traffic.flownBy(page, notice)
  @endif
</div>
