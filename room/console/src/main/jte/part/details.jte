<%-- Codes and ids, which an officer seldom needs. --%>
@import gg.jte.Content
@param hotline.console.page.PageContext page
@param Content body
<details class="codes"><summary>${page.text("page.details")}</summary>${body}</details>
