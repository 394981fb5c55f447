<%-- One aircraft. Its state names only what is not normal for it. --%>
@import hotline.api.view.NoticeStatus
@import hotline.api.view.StripViews.StripState
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@import hotline.console.traffic.TrafficText
@param hotline.console.page.PageContext page
@param hotline.console.traffic.AircraftRow row
@param boolean detailed
!{var strip = row.strip();}
!{var flight = row.flight();}
!{var track = row.track();}
!{var report = row.report();}
!{String entity = report != null ? report.entity() : flight != null ? flight.entity() : strip != null && strip.flight() != null ? strip.flight().entity() : null;}
!{boolean unseen = strip != null && strip.state() == StripState.NOT_SEEN;}
<tr data-key="${row.key()}">
  <th scope="row">
    @if(row.isOurs() || report != null)${page.partyBadge(report == null ? page.line().party() : report.party(), report != null)}@endif
    @if(entity != null)<a href="${page.noticeUrl(entity)}">${Format.isolateValue(row.name())}</a>@else${Format.isolateValue(row.name())}@endif
  </th>
  <td class="wrap-ok">
    @if(row.isInAlert())<p><a href="${report == null ? "#tah" : "#ps"}"><b>${page.text("traffic.in-alert")}</b></a></p>@endif
    @if(row.danger() != null && !row.isInAlert() && !row.isMissing() && !row.isOffPlan())<p><b>${page.localise(row.danger().title())}</b></p>@endif
    @if(row.isMissing())
      <p>${AlarmShapes.renderLabelledShape("p2", page.word("strip.count", strip.state()))}</p>
    @elseif(strip != null)
      <p>${page.word("strip.count", strip.state())}@if(detailed && strip.state() != StripState.EXPECTED) ${page.text("strip.since", strip.since())}@endif</p>
    @endif
    @if(strip != null && strip.released() && !unseen)<p>${page.text("strip.released")}</p>@endif
    @if(track != null && !unseen)@template.traffic.trackState(page, track)@endif
    @if(report != null && !report.checked())<p><b>${page.text("positions.unchecked")}</b></p>@endif
    @if(flight != null && (row.isOffPlan() || detailed || strip == null || (track == null && flight.noticeState() != NoticeStatus.ACCEPTED)))
      <p>${TrafficText.stateLabel(page, flight)}</p>
    @endif
  </td>
  <td>@if(track != null && !unseen)${TrafficText.formatLevel(track)}@endif</td>
  <td class="full wrap-ok">
    @if(unseen)${page.localise(strip.words())}@elseif(track != null)${TrafficText.describePlace(page, track)}@endif
    @if(detailed && track != null && !unseen)@template.traffic.trackDetails(page, track, fromFeed = report == null)@endif
    @if(detailed && flight != null && flight.matchedBy() != null)<p class="note">${page.text("traffic.matched-by", page.word("traffic.match", flight.matchedBy()))}</p>@endif
    @if(detailed && strip != null && strip.standing())<p class="note">${page.text("strip.standing")}</p>@endif
  </td>
  <td class="full wrap-ok">
    <div class="row proposal">
      @if(row.isOffPlan() || (flight != null && flight.proposal() != null && (strip == null || strip.offer() != flight.proposal())))
        @template.traffic.proposal(page, flight)
      @endif
      @if(strip != null)
        @template.traffic.stripOffer(page, strip, "btn")
        @if(strip.canBeReleased() && (detailed || unseen))@template.traffic.release(page, strip, "btn quiet")@endif
      @elseif(detailed && flight == null && report == null)
        @template.traffic.ask(page, track)
      @endif
    </div>
  </td>
</tr>
