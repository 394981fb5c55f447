@param hotline.console.page.PageContext page
@param hotline.api.view.BoundaryViews.CrossingCount count
<p class="note">${page.text("boundary.count.note")}@if(count.doubtful() > 0) ${page.text("boundary.count.doubtful", count.doubtful())}@endif</p>
@template.boundary.crossing(page, count.latest())
