<%-- Leads to making a broad flight exact, and says whether that would clear its conflicts. --%>
@param hotline.console.page.PageContext page
@param String entity
@param hotline.api.view.BroadViews.ExactPreview preview
<p><b>${page.text("broad.exact")}</b> <small>${page.localise(preview.outcome())}</small></p>
<a class="btn" href="${hotline.console.notice.BroadText.exactUrl(entity)}">${page.text("broad.exact.show")}</a>
