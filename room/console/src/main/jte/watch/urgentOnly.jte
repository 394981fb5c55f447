<%-- In the place of every page that needs the record, while the node is without it. --%>
@import hotline.console.message.MessageList
@param hotline.console.page.PageContext page
<main class="page" id="main">
  @template.part.pane("uo", page.text("urgent-only.heading"), body = @`
    <p>${page.visitor().unconfirmed() ? page.text("access.unconfirmed") : page.localise(page.api().urgentOnly().orElse(null))}</p>
    <p>${page.text("urgent-only.assume-nothing")}</p>
  `)
  @template.message.thread(page, MessageList.of(page))
</main>
