<%-- Two of this party's flights that a partly applied plan has left in conflict. --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.PlanViews.OwnConflict conflict
<p>${page.text("todo.own-conflict.why")}</p>
<a class="btn big" href="${page.noticeUrl(conflict.firstEntity())}">${Format.userText(conflict.firstName())}</a>
<a class="btn big" href="${page.noticeUrl(conflict.secondEntity())}">${Format.userText(conflict.secondName())}</a>
