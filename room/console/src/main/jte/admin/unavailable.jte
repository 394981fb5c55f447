<%--
  Explains why an administration page cannot be shown. A live update also uses this template to
  replace the contents of an open page.
--%>
@param hotline.console.page.PageContext page
@param hotline.text.Sentence reason
<main class="page" id="main">
  <div class="stack gap1" id="admin" data-live>
    <section class="pane">
      <div class="body stack">
        <p>${page.localise(reason)}</p>
        @if(!page.hasAdminLinks())<p><a href="/sign-in">${page.text("frame.sign-in")}</a></p>@endif
      </div>
    </section>
  </div>
</main>
