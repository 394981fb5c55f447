<%-- The button that starts a plan for all open conflicts. --%>
@import hotline.api.request.PlanRequest
@param hotline.console.page.PageContext page
@param String css = "btn go"
@template.part.form(page.form(PlanRequest.Resolve.class), css = "row", body = @`
  <button class="${css}">${page.text("plan.resolve")}</button>
`)
