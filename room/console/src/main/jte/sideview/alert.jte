<%-- An alert from the side. Its advice is on its card. --%>
@import hotline.console.sideview.SideView
@param hotline.console.page.PageContext page
@param hotline.api.view.traffic.AlertViews.Detail detail
!{var alert = detail.alert();}
!{var closest = detail.approach() == null ? alert.begins() : detail.approach().at();}
!{gg.jte.Content description = @`
  @template.traffic.aircraft(page, alert.first()) · @template.traffic.aircraft(page, alert.second()) ·
  ${page.text("traffic.begins")} ${page.time(alert.begins())}
`;}
<div class="side-figure">
  <h2 id="side-title"><a href="/alerts/${alert.number()}">${page.text("side.alert", alert.number())}</a></h2>
  @template.part.sideChart(SideView.alertChart(page, detail), alert.begins(), closest, description)
</div>
