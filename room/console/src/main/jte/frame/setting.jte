<%-- One section of the Settings page. --%>
@import gg.jte.Content
@param Content heading
@param Content body
<section class="setting"><h2>${heading}</h2><div class="stack">${body}</div></section>
