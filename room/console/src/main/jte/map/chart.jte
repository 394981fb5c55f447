<%-- The element in which map-chart.js draws, and its status line. Given terms, it shows only their shapes. --%>
@import hotline.console.map.MapData
@import hotline.console.map.TermsShapes
@param hotline.console.page.PageContext page
@param hotline.console.page.Assets assets
@param hotline.api.view.TermsViews.Terms terms = null
@param boolean withFlights = true
<div class="chart" id="chart" dir="ltr" tabindex="0" role="application" aria-label="${page.text("map.keys")}" hidden data-needs-map
     data-map="${withFlights && terms == null ? page.urlFor("/" + MapData.MAP_DATA_PATH) : null}"
     data-terms="${(terms == null ? TermsShapes.ofCurrentTerms(page) : TermsShapes.of(terms)).toJson()}"
     data-side="${page.partyStyleCode(page.line().party())}" data-now="${(page.isReplay() ? page.api().line().now() : page.now()).toString()}"
     data-replayed="${page.isReplay() ? page.now().toString() : null}"></div>
<p class="map-said" id="map-said" role="status" hidden data-needs-map></p>
