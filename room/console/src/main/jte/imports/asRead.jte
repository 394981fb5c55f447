<%-- One item as it was read, with all its remarks. Only that of the selected row is visible. --%>
@import hotline.console.notice.ImportRowText
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.notice.ImportRow row
!{var text = new ImportRowText(page, row);}
<article id="as-read-${row.index()}">
  <h2>${page.text("review.as-read", Format.userText(row.name()))}</h2>
  @for(var remark : row.remarks())
    @if(remark.gravity().needsAttention())<p class="attention">${page.localise(remark.text())}</p>@endif
  @endfor
  <ol>
    @for(var step : text.steps())
      <li>@if(!step.time().isEmpty())<bdi class="soft">${step.time()}</bdi>@endif <span>${page.localise(step.text())}</span></li>
    @endfor
  </ol>
  @for(var remark : row.remarks())
    @if(!remark.gravity().needsAttention())<p>${page.localise(remark.text())}</p>@endif
  @endfor
  <p class="soft">${page.localise(text.origin())}</p>
</article>
