@import gg.jte.Content
@import hotline.console.page.Format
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
  </td>
  <td>${TrafficText.formatAge(track.placeAgeMs())}</td>
  <td class="full">${place}</td>
  <td>${TrafficText.formatWithUnit(track.pressureFt(), " ft")}</td>
  <td>${TrafficText.formatWithUnit(track.geometricFt(), " ft")}</td>
  <td>${TrafficText.formatWithUnit(track.speedKnots(), " kt")}</td>
  <td>${TrafficText.formatWithUnit(track.trackDegrees(), "°")}</td>
  <td>
    ${track.onGround() ? page.text("traffic.flight-state.on-ground") : TrafficText.formatWithUnit(track.climbFpm(), " ft/min")}
  </td>
  <td>${track.source()}</td>
</tr>
