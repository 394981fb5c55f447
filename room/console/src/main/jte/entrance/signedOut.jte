@import hotline.console.page.Texts
@param CharSequence why
<main class="signed-out stack" id="main">
  <h1>Hotline</h1>
  <p>${Texts.localise(why)}</p>
  <p>${Texts.text("entrance.no-alarms")}</p>
  <p>${Texts.text("entrance.new-link", @`<code>hotline page</code>`)}</p>
  <%-- A browser that comes from a mail leaves its cookie out; it sends the cookie with this link. --%>
  <p><a href="/">${Texts.text("entrance.retry")}</a></p>
  @template.language.outside()
</main>
