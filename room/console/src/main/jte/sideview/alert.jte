<%-- An alert from the side, and its advice. --%>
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
  <h2 id="side-title">${page.text("side.alert", alert.number())}</h2>
  @template.part.sideChart(SideView.alertChart(page, detail), alert.begins(), closest, description)
</div>
<div class="side-moves">
  <header>
    <h2>${page.text("traffic.advice.title")}</h2>
    <a href="/alerts/${alert.number()}">${page.text("todo.details")}</a>
  </header>
  <div>@template.traffic.coordinated(page, detail)</div>
  <p class="note">${page.text("traffic.advice.note")}</p>
</div>
