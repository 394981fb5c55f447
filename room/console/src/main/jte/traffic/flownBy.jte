<%-- For the page of an own notice: how its aircraft does, and how the node recognises it. --%>
@import hotline.console.notice.NoticePage
@import hotline.console.traffic.TrafficText
@import hotline.api.request.TrafficRequest
@import hotline.api.view.FlightViews
@param hotline.console.page.PageContext page
@param FlightViews.Notice notice
!{var flight = page.api().ownAircraft().conformance().stream().filter(each -> each.entity().equals(notice.entity())).findFirst();}
!{var known = page.api().ownAircraft().aircraftIdentifiers(notice.entity());}
!{var form = page.form(TrafficRequest.FlownBy.class, notice.entity());}
@template.part.pane("nc", page.text("traffic.flown-by"), aside = page.text("traffic.private"), body = @`
  @if(flight.isPresent())
    <p>${TrafficText.stateLabel(page, flight.get())}</p>
    @template.traffic.proposal(page, flight.get())
  @endif
  @template.part.form(form, body = @`
    @template.part.hidden(form.withFields("was"), "was", NoticePage.formatAircraftIdentifiers(page.api(), notice.entity()))
    @template.part.field(form, "callsign", page.text("traffic.match.callsign"), max = 8,
      preset = known.map(by -> by.callsign()).orElse(""))
    @template.part.field(form, "address", page.text("traffic.match.address"), max = 8,
      preset = known.map(by -> by.address()).orElse(""))
    @template.part.field(form, "squawk", page.text("traffic.match.squawk"), max = 8,
      preset = known.map(by -> by.squawk()).orElse(""))
    @template.part.field(form, "track", page.text("traffic.match.hand"), max = 64,
      preset = known.map(by -> by.track()).orElse(""))
    @template.part.field(form, "members", page.text("formation.members"), max = 1000,
      preset = known.map(by -> by.members()).map(names -> String.join(", ", names)).orElse(""))
    <button class="btn big">${page.text("page.save")}</button>
  `)
`)
