<%-- The officer's guide, with its table of contents. --%>
@param hotline.console.page.PageContext page
@param hotline.console.page.Assets assets
@param hotline.console.help.HelpPage help
<main class="help stack" id="main">
  <link rel="stylesheet" href="${assets.versionedPath("help.css")}">
  @template.help.origin(page, help)
  <article class="guide" lang="${help.language()}" dir="${help.direction()}">
    <nav class="noprint" aria-label="${page.text("help.contents")}">
      @for(var heading : help.headings())<a href="#${help.anchorOf(heading)}">@template.help.passage(heading)</a>@endfor
    </nav>
    <div class="pane prose">@template.help.blocks(help, assets)</div>
  </article>
  <p class="note">${page.text("help.manual")}</p>
</main>
