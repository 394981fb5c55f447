@param hotline.console.page.PageContext page
<form class="search" method="get" action="/search" role="search">
  <input type="search" name="q" maxlength="100" placeholder="${page.text("frame.search")}" aria-label="${page.text("frame.search")}">
</form>
