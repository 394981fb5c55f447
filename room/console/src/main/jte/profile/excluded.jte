<%-- Replaces a page that cannot work because the other party receives urgent messages only. --%>
@param hotline.console.page.PageContext page
<main class="page" id="main">
  <p>${page.text("profile.refused", page.line().urgentProfile().displayName())}</p>
</main>
