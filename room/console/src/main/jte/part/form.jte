<%-- A form with its token. A visitor who may not send it sees it disabled, and why. A replay shows no forms.
     Of several forms in a row, only one needs to give the reason. --%>
@import gg.jte.Content
@import hotline.console.page.Form
@param Form form
@param Content body
@param String css = "stack"
@param boolean upload = false
@param String id = null
@param String kind = ""
@param boolean explain = true
!{var barred = form.denialReason(kind);}
@if(!form.isOmitted() && barred != null)
  <fieldset disabled class="${css}" id="${id}">@if(explain)<p class="note">${barred}</p>@endif${body}</fieldset>
@elseif(!form.isOmitted())
  !{var encoding = upload ? "multipart/form-data" : null;}
  <form method="post" action="${form.action()}" class="${css}" id="${id}" enctype="${encoding}"
        data-returned="${form.isRedisplayed() ? "true" : null}">
    <input type="hidden" name="csrf" value="${form.page().request().csrf()}">
    <input type="hidden" name="form" value="${form.id()}">
    @if(form.returnPath() != null)<input type="hidden" name="page" value="${form.returnPath()}">@endif
    ${body}
  </form>
@endif
