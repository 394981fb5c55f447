<%-- A flight that is activated well before its start, or is still activated after its end. --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.query.FlightAttentionApi.OutOfTimeFlight flight
<p>
  ${page.text(flight.early() ? "todo.out-of-time.start" : "todo.out-of-time.end", flight.declared())}
  @if(flight.heldUntil() != null)
    ${page.text("todo.out-of-time.held", flight.heldUntil())}
  @else
    ${page.text("todo.out-of-time.released")}
  @endif
  @if(!flight.nearby().isEmpty())
    <b class="line">${page.text("todo.out-of-time.nearby", Format.isolateValue(String.join(", ", flight.nearby())))}</b>
  @endif
</p>
@if(flight.own())
  <a class="btn big" href="${page.noticeUrl(flight.entity())}">${page.text("todo.out-of-time.amend")}</a>
@else
  @template.message.call(page, flight.party())
  <a href="${page.noticeUrl(flight.entity())}">${page.text("todo.details")}</a>
@endif
