<%-- Builds the home page while it is rendered, so that it uses the conflicts that the to-do list has read. --%>
@param hotline.console.page.PageContext page
@param hotline.console.page.Assets assets
@template.watch.newLine(page)
${hotline.console.watch.WatchPage.main(page, assets)}
