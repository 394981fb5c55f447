<%-- Releases one aircraft after a confirmation, because nothing sounds for its loss afterwards. --%>
@import hotline.api.request.StripRequest
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.StripViews.AircraftStrip strip
@param String css
!{var form = page.form(StripRequest.Release.class);}
@if(!page.isReadOnly())
  <details class="confirm" data-key="release-${strip.number()}-${strip.state().name()}">
    <summary class="${css}">${page.text("strip.release")}</summary>
    <div class="stack tight">
      <p>${page.text("strip.release.effect", Format.isolateValue(strip.name()))}</p>
      @template.traffic.press(page, form, body = @`
        @template.part.button(form, "strips", strip.number(), page.text("strip.release.yes", Format.isolateValue(strip.name())))
      `)
    </div>
  </details>
@endif
