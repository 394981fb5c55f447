<%-- The messages of all parties. --%>
@param hotline.console.page.PageContext page
@param hotline.console.message.MessageList list
<main class="page" id="main">
  @if(!page.isReplay())@template.message.open(page)@endif
  @template.message.thread(page, list)
</main>
