<%-- One crossing, and what an officer can do about it. --%>
@param hotline.console.page.PageContext page
@param hotline.api.view.BoundaryViews.TrackCrossing crossing
<dl class="facts whole">
  @template.part.fact(page.text("field.aircraft"), page.localise(crossing.words()))
  @template.part.fact(page.text("field.where"), hotline.console.present.PlaceName.of(page, crossing.place()))
</dl>
@if(!crossing.own())@template.traffic.whose(page, crossing.track(), crossing.at(), "/ask/crossing-" + crossing.number())@endif
<a href="/traffic#tb">${page.text("boundary.show")}</a>
