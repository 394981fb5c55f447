<%-- The two views of a broad flight. The page's map draws both. --%>
@import hotline.console.notice.BroadText
@param hotline.console.page.PageContext page
@param hotline.api.view.BroadViews.BroadFlight flight
@param gg.jte.Content route
@param boolean isPast = false
<div class="two-views" id="two-views">
  <section>
    <h3><span class="swatch route" aria-hidden="true"></span>${page.text("broad.we-fly")}</h3>
    @if(flight.privateVolumes().isEmpty() && isPast)
      <p class="soft">${page.text("broad.route-gone")}</p>
    @elseif(flight.privateVolumes().isEmpty())
      <p>${hotline.console.page.AlarmShapes.renderLabelledShape("p3", page.text("broad.route-lost"))}</p>
    @else
      <p>${route}</p>
      <p class="note">${page.text("broad.stays")}</p>
    @endif
  </section>
  <section>
    <h3><span class="swatch blocks" aria-hidden="true"></span>${BroadText.whatOthersLearn(page)}</h3>
    <p>${page.localise(flight.words())}</p>
    <p class="note">${page.text("broad.hidden")}</p>
  </section>
</div>
