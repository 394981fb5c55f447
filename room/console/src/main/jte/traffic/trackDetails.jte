<%-- The measured values of a track, and its ID and feed if it comes from one of this node's feeds. --%>
@import hotline.console.page.Format
@import hotline.console.traffic.TrafficText
@param hotline.console.page.PageContext page
@param hotline.api.view.traffic.TrafficViews.Track track
@param boolean fromFeed = true
<p class="note">
  ${Format.isolateWrappableValue(TrafficText.formatMeasurements(track))}
  @if(fromFeed)· ${Format.isolateValue(track.id())} · ${Format.isolateValue(track.source())}@endif
</p>
