@import hotline.api.view.casefile.CaseViews
@param hotline.console.page.PageContext page
@param CaseViews.By by
@param String seat = null
${page.partyBadge(by.party(), true)} @template.incident.entered(page, by, seat)
