<%-- A small map with the backdrop, which map-figure.js draws. On paper and without scripts, the
     static drawing takes its place. MapDrawing fills in both. --%>
@import hotline.console.page.Texts
@param String data
@param gg.jte.Content name
@param gg.jte.Content drawing
<map-figure data-figure="${data}">
  <div class="figure charted" data-kept hidden>
    <div class="chart" dir="ltr" tabindex="0" role="application" aria-label="${name} · ${Texts.text("map.keys.figure")}"></div>
    <div class="map-controls">
      <button class="btn" type="button" data-zoom="1" aria-label="${Texts.text("map.tool.in")}">+</button>
      <button class="btn" type="button" data-zoom="-1" aria-label="${Texts.text("map.tool.out")}">−</button>
      <button class="btn" type="button" data-zoom="reset" aria-label="${Texts.text("map.tool.all")}" title="${Texts.text("map.tool.all")}">
        <svg aria-hidden="true" viewBox="0 0 18 18"><path d="M2 6V2h4m6 0h4v4m0 6v4h-4m-6 0H2v-4"/></svg>
      </button>
    </div>
  </div>
  ${drawing}
</map-figure>
