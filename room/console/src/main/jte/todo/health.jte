<%-- The body of an item for a health check that has not passed. --%>
@param hotline.console.page.PageContext page
@param gg.jte.Content problem
@template.todo.link(problem, "/todo#tc", page.text("health.show"))
