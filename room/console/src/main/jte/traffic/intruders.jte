@import hotline.api.view.traffic.ProximityViews
@param hotline.console.page.PageContext page
@param ProximityViews.Warning warning
@param int limit
!{var shown = warning.aircraft().stream().limit(limit).toList();}
<p>
  @for(var intruder : shown)${page.localise(intruder.words())} @endfor
  @if(warning.aircraftCount() > shown.size())
    ${page.text("proximity.more", warning.aircraftCount() - shown.size())}
  @endif
</p>
