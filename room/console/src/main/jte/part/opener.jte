<%-- A button above a list, which opens a pane with a form. It is open when that form comes back refused. --%>
@import gg.jte.Content
@param String id
@param hotline.console.page.Form form
@param Content heading
@param Content body
<details class="opener" open="${form.isRedisplayed()}" data-key="${id}">
  <summary class="btn" id="${id}">${heading}</summary>
  <div class="pane"><div class="body stack">${body}</div></div>
</details>
