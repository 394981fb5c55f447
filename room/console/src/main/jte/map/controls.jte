<%-- The controls that float over the map of the watch page. Only the filter works without scripts. --%>
@import hotline.api.request.Right
@import java.util.List
@param hotline.console.page.PageContext page
@param hotline.console.map.MapFilter filter
<div class="map-controls" id="map-tools" role="group" aria-label="${page.text("map.tools")}">
  <details class="map-menu">
    <summary class="btn" id="map-levels">${page.text("map.filter")}</summary>
    <form class="map-filter" id="map-filter" method="get" action="${page.request().path()}" aria-labelledby="map-levels">
      @for(var slider : filter.sliders(page.now()))
        <label class="${slider.name().equals("when") ? "still" : null}">
          <span>${page.word("map.slider", slider.name())}</span>
          <input type="range" name="${slider.name()}" min="0" max="${slider.max()}" step="${slider.step()}" value="${slider.value()}">
          <output dir="auto" data-for="${slider.name()}">${slider.displayValue()}</output>
        </label>
      @endfor
      <p class="soft xs">${page.text("map.sign.levels")}</p>
      @if(page.isReplay())<input type="hidden" name="at" value="${page.now().toString()}">@endif
      <noscript><button class="btn">${page.text("map.apply")}</button></noscript>
    </form>
  </details>
  <details class="map-menu" hidden data-needs-map>
    <summary class="btn">${page.text("map.layers")}</summary>
    <div id="map-layers">
      @for(String name : List.of("labels", "cells", "terms", "borders", "towns", "airports", "tiles", "grid"))
        <label><input type="checkbox" name="${name}"> ${page.word("map.layer", name)}</label>
      @endfor
    </div>
  </details>
  <button class="btn" type="button" data-tool="measure" aria-pressed="false" hidden data-needs-map>
    <svg aria-hidden="true" viewBox="0 0 18 18"><path d="M1 6h16v7H1zM5 6v3m4-3v4m4-4v3"/></svg><span>${page.text("map.tool.measure")}</span>
  </button>
  <button class="btn" type="button" data-tool="rings" aria-pressed="false" hidden data-needs-map>
    <svg aria-hidden="true" viewBox="0 0 18 18"><circle cx="9" cy="9" r="8"/><circle cx="9" cy="9" r="3.5"/></svg><span>${page.text("map.tool.rings")}</span>
  </button>
  @if(page.may(Right.SPEAK) && !page.isTrial())
    <a class="btn" href="/notices/new" id="draw-flight" data-live data-refused="${!page.permissions().allows(hotline.api.view.LineAction.DECLARE)}">
      <svg aria-hidden="true" viewBox="0 0 18 18"><path d="M2 16l1-4L13 2l3 3L6 15z"/></svg><span>${page.text("map.draw")}</span>
    </a>
  @endif
  <div class="map-zoom" hidden data-needs-map>
    <button class="btn" type="button" data-tool="in" aria-label="${page.text("map.tool.in")}">+</button>
    <button class="btn" type="button" data-tool="out" aria-label="${page.text("map.tool.out")}">−</button>
    <button class="btn" type="button" data-tool="all" aria-label="${page.text("map.tool.all")}" title="${page.text("map.tool.all")}">
      <svg aria-hidden="true" viewBox="0 0 18 18"><path d="M2 6V2h4m6 0h4v4m0 6v4h-4m-6 0H2v-4"/></svg>
    </button>
  </div>
</div>
