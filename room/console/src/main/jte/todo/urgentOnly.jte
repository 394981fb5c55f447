<%-- The node is without its record. --%>
@param hotline.console.page.PageContext page
<p>${page.text("urgent-only.assume-nothing")} ${page.text("todo.suspended.works")}</p>
@for(var party : page.otherParties())@template.message.call(page, party.party())@endfor
<a href="/">${page.text("todo.details")}</a>
