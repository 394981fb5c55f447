<%-- The messages of all parties. --%>
@param hotline.console.page.PageContext page
<main class="page" id="main">
  @if(!page.isReplay())@template.message.open(page)@endif
  @template.message.thread(page)
</main>
