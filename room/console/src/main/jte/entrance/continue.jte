<%-- Shown for a moment on the return from the identity provider. The link is for a browser that does not refresh. --%>
@import hotline.console.page.Texts
@param String address
<main class="signed-out stack" id="main">
  <h1>${Texts.text("entrance.signing-in")}</h1>
  <p><a href="${address}">${Texts.text("entrance.continue")}</a></p>
</main>
