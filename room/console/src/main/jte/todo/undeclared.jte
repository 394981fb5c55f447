<%-- A flight that was queued and never took effect. --%>
@import hotline.api.query.FlightAttentionApi
@param hotline.console.page.PageContext page
@param FlightAttentionApi.UndeclaredFlight flight
<p>
  ${page.localise(flight.reason())}
  @if(flight.declaredAgain())<b>${page.text("todo.undeclared.again")}</b>@endif
</p>
<a class="btn big" href="/flights">${page.text("flights.title")}</a>
