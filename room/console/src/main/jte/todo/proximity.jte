<%-- An area proximity warning: the first aircraft involved, and where to see the rest. --%>
@import hotline.api.view.traffic.AlertState
@import hotline.api.view.traffic.ProximityViews
@import hotline.console.page.Format
@import hotline.console.traffic.ProximityText
@import hotline.console.traffic.TrafficText
@param hotline.console.page.PageContext page
@param ProximityViews.Warning warning
@if(warning.contactLost() != null)<p><b>${page.text("todo.contact-lost.why")}</b></p>@endif
!{var first = warning.aircraft().getFirst();}
<dl class="facts whole">
  @if(warning.strangers() && warning.keepOutName() != null)@template.part.fact(page.text("field.airspace"), page.localise(warning.keepOutName()))@endif
  <dt>${page.text("field.aircraft")}</dt><dd>@template.traffic.intruders(page, warning, 2)</dd>
  @if(first.latNanodegrees() != null && first.lngNanodegrees() != null)
    !{var track = page.cache().tracksById(() -> TrafficText.tracksById(page)).get(first.aircraft().id());}
    @template.part.fact(page.text("field.where"), java.util.Objects.nonNull(track) ? TrafficText.describePlace(page, track)
        : page.localise(page.describePosition(first.latNanodegrees(), first.lngNanodegrees())))
  @endif
</dl>
@if(warning.quiet())<p class="note">${page.text(warning.strangers() ? "proximity.strangers.earlier" : "proximity.separated")}</p>@endif
@if(warning.strangers())@template.traffic.followUp(page, warning)@endif
@if(warning.keepOut())
  <a href="/?view=map&amp;select=message:${warning.entity()}" data-select="message:${warning.entity()}">${page.text("todo.show-on-map")}</a>
@elseif(warning.concernsOurFlight() && warning.state() != AlertState.PAST)
  @for(var aircraft : ProximityText.unidentifiedAircraft(warning))
    !{String name = TrafficText.displayName(aircraft);}
    <a class="btn big" href="${ProximityText.identifyUrl(warning, aircraft)}">${page.text("proximity.identify")}@if(warning.aircraftCount() > 1) ${Format.isolateValue(name)}@endif</a>
  @endfor
@endif
<a href="/traffic#tp">${page.text("todo.details")}</a>
