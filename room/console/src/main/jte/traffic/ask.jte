<%-- Asks the other parties whose aircraft a track is. --%>
@import hotline.console.traffic.BoundaryLinks
@param hotline.console.page.PageContext page
@param hotline.api.view.traffic.TrafficViews.Track track
@if(track.latNanodegrees() != null && BoundaryLinks.canAsk(page) && !page.api().boundaries().ownTrackIds().contains(track.id()))
  <a class="btn" href="${BoundaryLinks.askAbout(track.id())}">${page.text("question.ask")}</a>
@endif
