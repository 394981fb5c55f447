<%-- A finding of the backstop, apart from its calls. It offers no WARNING. --%>
@param hotline.console.page.PageContext page
@param hotline.api.view.traffic.BackstopFinding finding
<p class="note">${page.text("backstop.why")}</p>
@if(finding.collision() != null && finding.reportedBy() != null)@template.message.call(page, finding.reportedBy())@endif
<a href="/encounters?kind=BACKSTOP">${page.text("encounters.title")}</a>
