<%-- A pane. A flush body has no padding; a pane with a "live" id is refreshed while the page is open. --%>
@import gg.jte.Content
@param String id
@param Content heading
@param Content body
@param Content aside = null
@param String live = null
@param boolean flush = false
<section class="pane" aria-labelledby="${id}" id="${live}" data-live="${live == null ? null : ""}">
  <header>
    <h2 id="${id}">${heading}</h2>
    @if(aside != null)<span class="soft xs">${aside}</span>@endif
  </header>
  @if(flush)${body}@else<div class="body stack">${body}</div>@endif
</section>
