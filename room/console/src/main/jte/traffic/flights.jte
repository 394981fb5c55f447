<%-- Whether our aircraft keep to their notices, the worst first. --%>
@import hotline.console.present.FlightText
@import hotline.console.page.Format
@import hotline.console.traffic.TrafficText
@import hotline.api.view.ConformanceViews
@import java.util.List
@param hotline.console.page.PageContext page
@param List<ConformanceViews.Flight> all
!{var flights = TrafficText.flightsToList(all);}
@template.part.table("tch", page.text("traffic.flights"), page.textColumns("traffic.flights.columns"), rows = @`
  @for(var flight : flights)
    <tr>
      <th scope="row"><a href="/notices/${flight.entity()}">${Format.isolateValue(FlightText.nameOf(flight.label(), flight.reference()))}</a></th>
      <td>${TrafficText.stateLabel(page, flight)}</td>
      <td>${Format.timeToTheSecond(flight.since(), page.now())}</td>
      <td class="full"><div class="row proposal">@template.traffic.proposal(page, flight)</div></td>
      <td>
        @template.part.details(page, body = @`
          <p>${Format.isolateValue(flight.reference())}</p>
          @if(flight.aircraft() != null)${flight.aircraft().id()}@endif
          @if(flight.matchedBy() != null)(${page.word("traffic.match", flight.matchedBy())})@endif
        `)
      </td>
    </tr>
  @endfor
`, none = page.text("traffic.flights.none"), live = "tc", aside = @`
  ${page.text("traffic.private")}
  @if(all.size() > flights.size())${page.text("traffic.flights.more", all.size() - flights.size())}@endif
`)
