<%-- The buttons that report the selected flight as flying or ended, or repeat it once it is over. --%>
@import hotline.api.request.Right
@import hotline.api.view.NoticeStatus
@import hotline.console.notice.NoticePage
@param hotline.console.page.PageContext page
@param hotline.console.notice.FlightBoard.Row row
!{var notice = row.notice();}
!{boolean over = NoticePage.isOver(page, notice);}
@if(page.offers(Right.SPEAK))
  @if(notice.state() == NoticeStatus.ACCEPTED && !over && row.offersFlying(page.now()))
    @if(NoticePage.asksWhenItLeft(page, notice, row.flight().start()))
      @template.takeoff.when(page, notice.entity(), notice.version(), row.flight().start(), "btn quiet")
    @else
      @template.notice.state(page, notice, NoticeStatus.ACTIVATED, page.text("flight.report.activated"), "btn quiet")
    @endif
  @endif
  @if(!row.flight().hasEnded())@template.notice.end(page, row.flight(), "btn quiet")@endif
  @if(over && NoticePage.canRepeat(page, row.flight()))<a class="btn quiet" href="${hotline.console.report.ReportPage.repeatUrl(notice.entity(), row.flight().start())}">${page.text("flight.repeat")}</a>@endif
@endif
