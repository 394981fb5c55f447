<%-- A flood: its newest and its oldest message, and a link to all of them. --%>
@import hotline.console.message.MessageText
@import hotline.api.view.OpenItems
@param hotline.console.page.PageContext page
@param OpenItems.Flood flood
!{var newest = new MessageText(page, flood.newest());}
!{var oldest = new MessageText(page, flood.oldest());}
<p>@template.message.state(page, newest)</p>
<p>
  <a href="${page.messageUrl(flood.newest().id())}">${page.text("todo.flood.newest")}</a>
  @template.message.content(page, flood.newest(), newest.cardText())
</p>
<p>
  <a href="${page.messageUrl(flood.oldest().id())}">${page.text("todo.flood.oldest")}</a>
  @template.message.content(page, flood.oldest(), oldest.cardText())
</p>
@template.message.sender(page, newest)
<a href="/messages/flood?key=${flood.key()}">${page.text("todo.flood.read", flood.count())}</a>
