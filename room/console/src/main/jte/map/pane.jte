<%-- The map of the watch page with its floating controls. Without scripts, a static drawing takes its place. --%>
@import gg.jte.Content
@param hotline.console.page.PageContext page
@param hotline.console.page.Assets assets
@param hotline.console.map.MapFilter filter
@param Content drawing
@param Content count
<section class="map-pane" id="map-pane" aria-labelledby="hm">
  <h2 class="hide" id="hm">${page.text("map.title")}</h2>
  @template.map.controls(page, filter)
  <div class="map-banner" id="map-banner" hidden>
    <b>${page.text("map.not-live")}</b>
    <span></span>
    @if(page.isReplay())
      <a class="btn go" href="/">${page.text("map.back-to-live")}</a>
    @else
      <button class="btn go" type="button">${page.text("map.back-to-live")}</button>
    @endif
  </div>
  <div class="still" id="map-still" data-live>${drawing}<p class="soft xs" id="map-count">${count} @if(!page.api().traffic().feeds().isEmpty())<b>${page.text("map.still.no-traffic")}</b>@endif</p></div>
  @template.map.chart(page, assets)
  <div class="map-missing">
    <a id="map-omitted" href="${page.urlFor("/flights")}" hidden></a>
    <button id="map-outside" type="button" hidden></button>
  </div>
  <details class="map-key">
    <summary>${page.text("map.legend")}</summary>
    @template.map.legend(page)
  </details>
</section>
