<%-- What the flight in the form would hide and cost if it is declared broadly. --%>
@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
@param hotline.api.view.BroadViews.BroadPreview preview
@if(preview.conflictsOfBlocks() > 0)<p id="conflicts-of-blocks">${page.text("broad.conflicts", preview.conflictsOfBlocks())}</p>@endif
@for(var rule : preview.brokenRules())<p class="broken-rule">${AlarmShapes.renderLabelledShape("p3", page.localise(rule))}</p>@endfor
@template.notice.broad(page, preview.flight(), hotline.console.present.FlightText.summaryOf(page, preview.flight().privateVolumes()))
<p class="soft" id="exceptions">
  ${page.text("broad.except")}
  @for(var exception : preview.exceptions())${page.localise(exception)} @endfor
</p>
