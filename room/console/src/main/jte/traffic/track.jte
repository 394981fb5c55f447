@import gg.jte.Content
@import hotline.console.page.Format
@import hotline.console.traffic.BoundaryLinks
@import hotline.console.traffic.TrafficText
@import hotline.api.view.traffic.TrafficViews
@param hotline.console.page.PageContext page
@param TrafficViews.Track track
@param Content place
<tr>
  <th scope="row">${track.callsign()} <span class="note">${Format.isolateValue(track.id())}</span></th>
  <td>
    ${page.word("traffic.track-state", track.state())}
    @if(track.tooOldToPredict())<p><b>${page.text("traffic.track.too-old")}</b></p>@endif
    @if(track.doubt() != null)<p><b>${page.localise(track.doubt().describe())}</b></p>@endif
    @if(track.emergency() != null)<p><b>${page.localise(track.emergency().describe())}</b></p>@endif
  </td>
  <td>
    ${TrafficText.formatAge(track.placeAgeMs())}
    @if(track.delayMs() != null)<p><b>${page.text("traffic.track.delay", Math.round(track.delayMs() / 1000.0))}</b></p>@endif
  </td>
  <td class="full">
    ${place}
    @if(track.latNanodegrees() != null && BoundaryLinks.canAsk(page) && !page.api().boundaries().ownTrackIds().contains(track.id()))
      <a class="btn" href="${BoundaryLinks.askAbout(track.id())}">${page.text("question.ask")}</a>
    @endif
  </td>
  <td>${TrafficText.formatWithUnit(track.pressureFt(), " ft")}</td>
  <td>${TrafficText.formatWithUnit(track.geometricFt(), " ft")}</td>
  <td>${TrafficText.formatWithUnit(track.speedKnots(), " kt")}</td>
  <td>${TrafficText.formatWithUnit(track.trackDegrees(), "°")}</td>
  <td>
    ${track.onGround() ? page.text("traffic.flight-state.on-ground") : TrafficText.formatWithUnit(track.climbFpm(), " ft/min")}
  </td>
  <td>${track.source()}</td>
</tr>
