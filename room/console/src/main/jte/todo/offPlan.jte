<%-- A flight that has left its declared volume, with its reported position if there is one. --%>
@import hotline.api.query.FlightAttentionApi
@param hotline.console.page.PageContext page
@param FlightAttentionApi.OffPlanFlight flight
!{var notice = page.findNotice(flight.entity()).orElse(null);}
<p>
  ${page.text("todo.off-plan.why")}
  @if(notice != null)
    !{var text = hotline.console.present.FlightText.of(page, notice);}
    ${page.text("todo.off-plan.declared", text.levels(),
        text.times())}
    @if(notice.seen() != null)<b>${page.localise(notice.seen().words())}</b>@endif
  @endif
</p>
@if(!flight.own())@template.message.call(page, flight.party())@endif
<a href="${page.noticeUrl(flight.entity())}">${page.text("todo.details")}</a>
