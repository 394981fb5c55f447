<%-- The allocation of levels as a picture: one column for each party, with the highest band at the top. --%>
@import hotline.api.view.AllocatedLevels
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param AllocatedLevels levels
@for(var problem : levels.problems())
  <p class="v warn">${AlarmShapes.renderShape("p2")} <b>${page.text("levels.not-used", page.localise(problem))}</b></p>
@endfor
@for(var caution : levels.cautions())
  <p class="v warn">${AlarmShapes.renderShape("p2")} <b>${page.text("levels.caution", page.localise(caution))}</b></p>
@endfor
@for(var region : levels.regions())
  !{var parties = region.bands().stream().map(AllocatedLevels.AllocatedBand::party).distinct().sorted().toList();}
  <table class="level-picture">
    <caption>${page.localise(region.title())}</caption>
    <tbody>
      @for(var band : region.bands())
        <tr>
          <th scope="row">${Format.isolateValue(band.text())}</th>
          @for(String party : parties)
            @if(party.equals(band.party()))
              <td class="held" data-size="${Math.min(3, (band.highestLevel() - band.lowestLevel()) / 30)}">${page.partyBadge(party, true)}</td>
            @else
              <td></td>
            @endif
          @endfor
        </tr>
      @endfor
    </tbody>
  </table>
@endfor
@if(!levels.regions().isEmpty())<p class="note">${page.text("levels.shared")}</p>@endif
