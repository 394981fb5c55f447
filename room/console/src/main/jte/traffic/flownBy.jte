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
!{String proposedId = page.request().queryParameter("aircraft");}
!{var proposed = proposedId.isEmpty() || page.api().boundaries().ownTrackIds().contains(proposedId) ? null : TrafficText.tracksById(page).get(proposedId);}
<%-- A flight that already has its aircraft keeps it, and gains a member. --%>
!{boolean joins = proposed != null && flight.map(each -> each.aircraft()).isPresent();}
!{var members = new java.util.ArrayList<>(known.map(by -> by.members()).orElse(java.util.List.of()));}
!{if (joins) members.add(TrafficText.displayName(proposed));}
@template.part.pane("nc", page.text("traffic.flown-by"), aside = page.text("traffic.private"), body = @`
  @if(flight.isPresent())
    <p>${TrafficText.stateLabel(page, flight.get())}</p>
    @template.traffic.proposal(page, flight.get())
  @endif
  @template.part.form(form, body = @`
    @template.part.hidden(form.withFields("was"), "was", NoticePage.formatAircraftIdentifiers(page.api(), notice.entity()))
    @if(proposed != null)
      !{var name = hotline.console.page.Format.isolateValue(TrafficText.displayName(proposed));}
      <p><button class="btn go big"><span>${page.text(joins ? "proximity.identify.member" : "proximity.identify.yes", name)}</span></button></p>
    @endif
    @template.part.field(form, "callsign", page.text("traffic.match.callsign"), max = 8,
      preset = known.map(by -> by.callsign()).orElse(""))
    @template.part.field(form, "address", page.text("traffic.match.address"), max = 8,
      preset = known.map(by -> by.address()).orElse(""))
    @template.part.field(form, "squawk", page.text("traffic.match.squawk"), max = 8,
      preset = known.map(by -> by.squawk()).orElse(""))
    @template.part.field(form, "track", page.text("traffic.match.hand"), max = 64,
      preset = proposed != null && !joins ? proposed.id() : known.map(by -> by.track()).orElse(""))
    @template.part.field(form, "members", page.text("formation.members"), max = 1000,
      preset = String.join(", ", members))
    <button class="btn big">${page.text("page.save")}</button>
  `)
`)
