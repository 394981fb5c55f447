<%-- The officer's card, on one sheet of paper. --%>
@param hotline.console.page.PageContext page
@param hotline.console.page.Assets assets
@param hotline.console.help.HelpPage help
<main class="help paper" id="main">
  <link rel="stylesheet" href="${assets.versionedPath("help.css")}">
  <div class="sheet">
    @template.help.origin(page, help)
    <article class="card" lang="${help.language()}" dir="${help.direction()}">
      <h2>@template.help.passage(help.document().getFirstChild())</h2>
      @template.help.blocks(help, assets)
    </article>
  </div>
</main>
