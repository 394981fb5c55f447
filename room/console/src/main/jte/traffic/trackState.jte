<%-- What is not normal about a track. --%>
@param hotline.console.page.PageContext page
@param hotline.api.view.traffic.TrafficViews.Track track
@if(track.state() != hotline.api.view.traffic.TrackState.LIVE)<p>${page.word("traffic.track-state", track.state())}</p>@endif
@if(track.onGround())<p>${page.text("traffic.flight-state.on-ground")}</p>@endif
@if(track.doubt() != null)<p><b>${page.localise(track.doubt().describe())}</b></p>@endif
@if(track.emergency() != null)<p><b>${page.localise(track.emergency().describe())}</b></p>@endif
