@param hotline.console.page.PageContext page
<main class="page two" id="main">
  @template.part.pane("rp", page.text("replay.heading"), body = @`
    <p>${page.text("replay.about")}</p>
    <form class="stack" method="get" action="/">
      <label class="stack tight">
        ${page.text("replay.time")}
        <input name="at" value="${page.request().queryParameter("at")}" maxlength="40" dir="auto" required>
        <span class="note">${page.text("replay.examples")}</span>
      </label>
      <button class="btn go big">${page.text("replay.show")}</button>
    </form>
    <p><a href="/?at=${page.now().minusSeconds(600).toString()}">${page.text("replay.recent")}</a></p>
  `)
</main>
