<%-- A secret that was just created. It is outside the live regions, so it remains until the page is left. --%>
@import gg.jte.Content
@import hotline.console.admin.AdminForms
@param hotline.console.page.PageContext page
@param Content advice
!{String secret = AdminForms.findSecret(page.result()).orElse(null);}
@if(secret != null)
  <div class="wide">
    @template.part.pane("ad-secret", page.text("admin.secret"), body = @`
      <input class="code" id="secret" dir="ltr" readonly autocomplete="off" aria-labelledby="ad-secret" value="${secret}">
      <p>${advice}</p>
    `)
  </div>
@endif
