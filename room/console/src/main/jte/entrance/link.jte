<%-- Behind a one-time link. A mail scanner follows the link, but does not press the button. --%>
@import hotline.console.page.Format
@import hotline.console.page.Texts
@param String party
@param String address
<main class="signed-out stack" id="main">
  <h1>Hotline</h1>
  <p>${Texts.text("entrance.link", Format.party(party))}</p>
  <form method="post" action="${address}"><button class="btn go big">${Texts.text("entrance.open")}</button></form>
</main>
