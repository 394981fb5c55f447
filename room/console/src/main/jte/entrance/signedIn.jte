<%-- The end of a single sign-on in a separate window. sign-in.js closes that window if the browser permits. --%>
@import hotline.console.page.Texts
<main class="signed-out stack" id="main" data-signed-in>
  <h1>${Texts.text("entrance.signed-in")}</h1>
  <p>${Texts.text("entrance.no-alarms")}</p>
  <p><a class="btn go big" href="/">${Texts.text("entrance.continue")}</a></p>
</main>
