<%-- One crossing, and what an officer can do about it. --%>
@import hotline.console.traffic.BoundaryLinks
@param hotline.console.page.PageContext page
@param hotline.api.view.BoundaryViews.TrackCrossing crossing
<dl class="facts whole">
  @template.part.fact(page.text("field.aircraft"), page.localise(crossing.words()))
  @template.part.fact(page.text("field.where"), hotline.console.present.PlaceName.of(page, crossing.place()))
</dl>
@if(!crossing.own() && BoundaryLinks.canAsk(page))<a class="btn" href="/ask/crossing-${crossing.number()}">${page.text("question.ask")}</a>@endif
<a href="/traffic#tb">${page.text("boundary.show")}</a>
