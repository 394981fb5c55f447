<%-- The frame that sets the working group apart from the safety line. --%>
@import gg.jte.Content
@param hotline.console.page.PageContext page
@param Content body
<main class="apart" id="main">
  <p class="apart-words"><b>${page.text("group.apart")}</b> ${page.text("group.apart.note")}</p>
  <div class="page side">${body}</div>
</main>
