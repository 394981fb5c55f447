<%-- The body of the card that represents all sounding conflicts. --%>
@param hotline.console.page.PageContext page
<a class="btn" href="/plan">${page.text("todo.conflicts.plan")}</a>
