<%-- One of this party's aircraft that is outside its flight, with the report that the other parties need. --%>
@param hotline.console.page.PageContext page
@param hotline.api.view.ConformanceViews.Flight flight
@template.traffic.proposal(page, flight)
<a href="${page.noticeUrl(flight.entity())}">${page.text("todo.details")}</a>
