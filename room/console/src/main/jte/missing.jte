@param hotline.console.page.PageContext page
<main class="page" id="main">
  @template.part.pane("nf", page.text("missing.title"), @`
    <p>${page.text("missing.why")}</p>
    <a href="/">${page.text("missing.back")}</a>
  `)
</main>
