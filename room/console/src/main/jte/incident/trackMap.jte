<%-- A map of tracks, which track-map.js draws. On paper and without scripts, the static drawing takes its place. --%>
@import hotline.console.map.TrackMap
@import hotline.console.page.Html
@param hotline.console.page.PageContext page
@param TrackMap map
!{var projection = map.projection();}
<track-map data-map="${map.toJson(page)}">
  <div class="figure charted" data-kept hidden>
    <div class="chart" dir="ltr" tabindex="0" role="application" aria-label="${page.text("picture.map")} · ${page.text("map.keys.figure")}"></div>
    <div class="map-controls">
      <button class="btn" type="button" data-zoom="1" aria-label="${page.text("map.tool.in")}">+</button>
      <button class="btn" type="button" data-zoom="-1" aria-label="${page.text("map.tool.out")}">−</button>
      <button class="btn" type="button" data-zoom="reset" aria-label="${page.text("map.tool.all")}">
        <svg aria-hidden="true" viewBox="0 0 18 18"><path d="M2 6V2h4m6 0h4v4m0 6v4h-4m-6 0H2v-4"/></svg>
      </button>
    </div>
  </div>
  <div class="map" dir="ltr" role="img" aria-label="${page.text("picture.map")}">
    <svg viewBox="0 0 ${TrackMap.WIDTH} ${TrackMap.HEIGHT}" aria-hidden="true">
      @for(var area : map.areas())<path class="declared of-${area.side()}" d="${TrackMap.pathOf(projection, area)}"/>@endfor
      @for(var line : map.lines())
        <path class="track of-${line.side()}" stroke-dasharray="${TrackMap.dashArray(line.dash())}" d="${TrackMap.pathOf(projection, line)}"/>
        <path class="track of-${line.side()}" d="${TrackMap.arrowsOf(projection, line)}"/>
      @endfor
      @if(!map.place().isEmpty())<path class="hit" d="${TrackMap.pathOf(projection, map.place())}m-7-7l14 14m0-14l-14 14"/>@endif
      @for(var label : map.labels(projection))<text class="${label.css()}" x="${label.x()}" y="${label.y()}">${Html.text(label.text())}</text>@endfor
      @for(int i = 0; i < map.areas().size(); i++)
        <text class="${map.areas().get(i).side()}t" x="8" y="${18 + 18 * i}">${Html.text(map.areas().get(i).name())}</text>
      @endfor
      <path class="vec" d="M8 ${TrackMap.HEIGHT - 12}v6m0-3h${projection.toDrawingUnits(1_852)}m0-3v6"/>
      <text x="8" y="${TrackMap.HEIGHT - 16}">${hotline.api.input.Distances.formatSeparation(1_852_000)}</text>
    </svg>
  </div>
</track-map>
