<%-- The zones, lines and points of the map, in words. --%>
@import hotline.console.map.MapData
@import hotline.console.page.Format
@import hotline.api.view.TermsViews.Terms
@param hotline.console.page.PageContext page
<details class="foot" id="places">
  <summary>${page.text("map.places")}</summary>
  <dl class="kv">
    @for(var zone : page.fromCurrentTerms(Terms::places))
      <dt>${page.text("map.sort.zone")} ${Format.isolateValue(zone.zone())}</dt>
      <dd>${zone.title()}</dd>
    @endfor
    @for(var line : page.fromCurrentTerms(Terms::lines))
      <dt>${page.word("map.sort", line.sort())} ${Format.isolateValue(line.line())}</dt>
      <dd>${page.localise(MapData.describeLine(line))}</dd>
    @endfor
    @for(var point : page.fromCurrentTerms(Terms::points))
      <dt>${page.text("map.sort.point")} ${Format.isolateValue(String.valueOf(point.referencePoint()))}</dt>
      <dd>
        ${page.localise(point.text())} · ${Format.isolateValue(Format.position(point.latNanodegrees(), point.lngNanodegrees()))}
      </dd>
    @endfor
  </dl>
</details>
