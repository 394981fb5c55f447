<%-- How two flights stay apart, and where and when that applies. --%>
@param hotline.console.page.PageContext page
@param hotline.api.view.ArrangementViews.Arrangement arrangement
${page.localise(arrangement.method())} ${hotline.console.conflict.ArrangementPhrases.region(page, arrangement.region())}
