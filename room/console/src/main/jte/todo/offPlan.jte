<%-- A flight that has left its declared volume, with its reported position if there is one. --%>
@import hotline.api.query.FlightAttentionApi
@param hotline.console.page.PageContext page
@param FlightAttentionApi.OffPlanFlight flight
!{var notice = page.findNotice(flight.entity()).orElse(null);}
<p><b>${page.text("todo.off-plan.why")}</b></p>
@if(notice != null)
  <dl class="facts whole">
    @if(notice.seen() != null)@template.part.fact(page.text("notice.seen"), page.localise(notice.seen().words()))@endif
    @template.part.fact(page.text("field.declared"), hotline.console.present.FlightText.of(page, notice).summary())
  </dl>
@endif
!{var tracked = flight.own() ? hotline.console.notice.NoticePage.trackedConformanceOf(page, flight.entity()).orElse(null) : null;}
@if(tracked != null)
  @template.takeoff.asFlown(page, flight.entity(), "btn")
  @if(tracked.proposal() == hotline.api.view.NoticeStatus.ACTIVATED)@template.traffic.proposal(page, tracked)@endif
@endif
@if(!flight.own())@template.message.call(page, flight.party())@endif
<a href="${page.noticeUrl(flight.entity())}">${page.text("todo.details")}</a>
