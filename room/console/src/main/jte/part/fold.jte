<%-- A form folded under its heading; open when it comes back refused. Not for observers, and not in a replay. --%>
@import gg.jte.Content
@import hotline.console.page.Form
@param Form form
@param Content heading
@param Content body
@param boolean upload = false
@param boolean open = false
@if(!form.page().isReadOnly() && !form.isOmitted())
  <details open="${open || form.isRedisplayed()}" data-key="${form.id()}">
    <summary>${heading}</summary>
    <div class="fold">@template.part.form(form, body, upload = upload)</div>
  </details>
@endif
