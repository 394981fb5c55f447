<%-- Replaces a page that cannot work because there is no other party, or it receives urgent messages only. --%>
@param hotline.console.page.PageContext page
<main class="page" id="main">
  <p>${page.isTrial() ? page.text("trial.excluded") : page.text("profile.refused", page.line().urgentProfile().displayName())}</p>
</main>
