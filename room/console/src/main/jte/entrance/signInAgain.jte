<%-- The sign-in page of a browser that has a session. The identity provider gets a window of its own, so that this page stays live. --%>
@import hotline.api.page.SignInOptions
@param hotline.console.page.PageContext page
@param CharSequence why
@param SignInOptions options = null
<main class="page" id="main">
  <section class="pane sign-in-again">
    <div class="body stack">
      <p role="status">${page.localise(why)}</p>
      @if(options == null)
        @template.entrance.passwordForm("btn go big")
      @else
        <a class="btn big ${options.preferLocal() ? "" : "go"}" id="single-sign-on" href="${SignInOptions.START_PATH}"
           target="_blank" rel="noopener">${page.text("entrance.sso")}</a>
        <p class="note">${page.text("entrance.sso.window")}</p>
        <details id="local-account" open="${options.preferLocal()}">
          <summary>${page.text("entrance.local")}</summary>
          <p class="note">${page.text("entrance.local.about")}</p>
          @template.entrance.passwordForm(options.preferLocal() ? "btn go big" : "btn big")
        </details>
      @endif
      <p>${page.text("entrance.alarms-continue")}</p>
    </div>
  </section>
</main>
