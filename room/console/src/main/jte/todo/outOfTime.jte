<%-- A flight that is activated well before its start, or is still activated after its end. --%>
@import hotline.api.view.ConformanceState
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.query.FlightAttentionApi.OutOfTimeFlight flight
<dl class="facts whole">
  @template.part.fact(page.text("field.declared"), page.text(flight.early() ? "todo.out-of-time.start" : "todo.out-of-time.end", flight.declared()))
  @template.part.fact(page.text("field.airspace"),
      value = flight.heldUntil() == null ? page.text("todo.out-of-time.released") : page.text("todo.out-of-time.held", flight.heldUntil()))
  @if(!flight.nearby().isEmpty())
    <dt>${page.text("field.nearby")}</dt>
    <dd><b>${page.localise(flight.nearby().stream().map(each -> hotline.console.present.FlightText.link(page, each, each)).toList())}</b></dd>
  @endif
</dl>
@if(flight.own())
  @if(hotline.console.notice.NoticePage.trackedConformanceOf(page, flight.entity()).filter(each -> each.state() == ConformanceState.OUTSIDE).isPresent())
    @template.takeoff.asFlown(page, flight.entity(), "btn go")
  @endif
  <a class="btn big" href="${page.noticeUrl(flight.entity())}">${page.text("todo.out-of-time.amend")}</a>
@else
  @template.message.call(page, flight.party())
  <a href="${page.noticeUrl(flight.entity())}">${page.text("todo.details")}</a>
@endif
