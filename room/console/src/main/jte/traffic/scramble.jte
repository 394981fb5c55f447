<%-- Declares the flight of an aircraft that is in the air without one. --%>
@import hotline.api.request.NoticeRequest
@import hotline.console.page.Format
@import hotline.console.page.Option
@param hotline.console.page.PageContext page
@param hotline.api.view.StripViews.AircraftStrip strip
@if(page.offers(hotline.api.request.Right.SPEAK) && !page.isReadOnly() && page.api().urgentOnly().isEmpty())
  !{var form = page.form(NoticeRequest.Scramble.class).withId("scramble-" + strip.number());}
  !{var categories = page.fromCurrentTerms(hotline.api.view.TermsViews.Terms::categories);}
  <details class="confirm" open="${form.isRedisplayed()}" data-key="scramble-${strip.number()}">
    <summary class="btn">${page.text("scramble.open")}</summary>
    <div class="stack tight">
      <p>${page.text("scramble.effect")}</p>
      @template.part.form(form, css = "row", body = @`
        @template.part.hidden(form, "strip", strip.number())
        @template.part.field(form, "place", page.text("scramble.field.place"), max = 100, required = true)
        @template.part.field(form, "level", page.text("scramble.field.level"), max = 60, required = true)
        @if(categories.size() > 1)
          @template.part.select(form, "category", page.text("notice.field.category"), Option.of(categories, each -> each))
        @endif
        <button class="btn go">${page.text("scramble.declare", Format.isolateValue(strip.name()))}</button>
      `)
    </div>
  </details>
@endif
