<%-- The active flights whose aircraft are not seen. Each name selects the flight on the map. --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.traffic.FlightCoverage coverage
!{var named = coverage.unseenFlights().stream().limit(6).toList();}
<p aria-live="off">
  @if(!named.isEmpty())<span class="line">${page.text("todo.unseen.why")}</span>@endif
  @for(var flight : named)
    <span class="nw">
      ${page.partyBadge(flight.party(), false)}
      <a href="/?view=map&amp;select=flight:${flight.entity()}" data-select="flight:${flight.entity()}">${Format.isolateValue(flight.own() ? flight.name() : hotline.alarms.TitleNames.flightOf(flight.party(), flight.name()))}</a>
    </span>
  @endfor
</p>
<p aria-live="off">
  @if(coverage.notSeen() > named.size())${page.text("todo.unseen.more", coverage.notSeen() - named.size())}@endif
  @if(coverage.reported() > 0)${page.text("todo.coverage.reported", coverage.reported())}@endif
  @if(coverage.possiblySeen() > 0)${page.text("todo.coverage.possibly", coverage.possiblySeen())}@endif
</p>
