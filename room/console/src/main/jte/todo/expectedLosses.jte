<%-- Our aircraft whose tracks have ended where that was expected. One press releases them all. --%>
@import hotline.api.request.StripRequest
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.StripViews.ExpectedLosses losses
!{var named = losses.aircraft().stream().limit(6).toList();}
<p>
  @for(var strip : named)
    <span class="line"><b>${Format.isolateValue(strip.name())}</b>: ${page.localise(strip.words())}</span>
  @endfor
  @if(losses.aircraft().size() > named.size())${page.text("strip.more", losses.aircraft().size() - named.size())}@endif
</p>
@template.traffic.press(page, page.form(StripRequest.ReleaseExpected.class), body = @`
  <button class="btn big">${page.text("strip.release.all", losses.aircraft().size())}</button>
`)
<a href="/traffic#tsh">${page.text("todo.details")}</a>
