<%-- A flight whose aircraft has taken off without an activation, or has landed. --%>
@param hotline.console.page.PageContext page
@param hotline.api.view.StripViews.AircraftStrip strip
@template.traffic.stripOffer(page, strip, "btn big")
<a href="${page.noticeUrl(strip.flight().entity())}">${page.text("todo.details")}</a>
