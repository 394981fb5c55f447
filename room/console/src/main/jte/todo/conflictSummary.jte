<%-- The levels and the place of a conflict. --%>
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Conflict conflict
${new hotline.console.conflict.ConflictText(page, conflict).levelsAndPlace()}
