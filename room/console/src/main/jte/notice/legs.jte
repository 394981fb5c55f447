<%-- The legs of one of our sorties, with their times. --%>
@import hotline.console.page.Format
@import hotline.console.present.SortieLegs
@param hotline.console.page.PageContext page
@param hotline.api.view.EnteredSortie sortie
!{var names = page.api().fieldReader().placeNames();}
<div class="scroll">
  <table id="legs">
    <thead><tr>@for(String heading : page.textColumns("sortie.legs.columns"))<th>${heading}</th>@endfor</tr></thead>
    <tbody>
      @for(var leg : sortie.legs())
        <tr>
          <td>${Format.isolateValue(SortieLegs.periodOf(leg))}</td>
          <td>
            ${page.text(switch (leg.kind()) {
              case TAKE_OFF -> "sortie.leg.take-off";
              case TRANSIT -> "sortie.leg.transit";
              case STAY -> "sortie.leg.stay";
              case LANDING -> "sortie.leg.landing";
            }, page.localise(names.nameWithCoordinates(leg.place())))}
          </td>
          <td>${Format.isolateValue(leg.isAirborne() ? leg.level() : leg.detail())}</td>
          <td>@if(leg.isAirborne())${Format.isolateValue(leg.detail())}@endif</td>
        </tr>
      @endfor
    </tbody>
  </table>
</div>
<p class="note">${page.localise(sortie.readBack())}</p>
