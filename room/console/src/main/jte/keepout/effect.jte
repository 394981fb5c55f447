<%-- The first aircraft and flights that a keep-out affects or may affect, or why they are not known. --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.KeepOutViews.KeepOutEffect effect
@param hotline.text.Sentence summary
@param int rowsMax
@if(effect == null)
  <b>${page.localise(summary)}</b>
@else
  @if(effect.affectsAny())
    <ul class="affected">
      @for(var aircraft : effect.aircraft().stream().limit(rowsMax).toList())
        <li data-key="${"track:" + aircraft.track()}">
          <b>${Format.isolateValue(aircraft.name())}</b>
          ${aircraft.inside() ? page.text("keep-out.card.inside") : page.text("keep-out.card.enters", aircraft.enters())}
          @if(!aircraft.own())· ${page.text("map.sign.traffic")}@endif
        </li>
      @endfor
      @for(var flight : effect.flights().stream().limit(rowsMax).toList())
        <li data-key="${flight.entity()}">
          <a href="${page.noticeUrl(flight.entity())}">${Format.isolateValue(flight.name())}</a>
          ${page.text("keep-out.card.crosses", Format.periodHtml(flight.enters(), flight.leaves(), page.now()))}
        </li>
      @endfor
    </ul>
  @elseif(effect.unchecked().isEmpty())
    ${page.text("keep-out.card.none")}
  @endif
  !{int more = Math.max(0, effect.aircraft().size() - rowsMax) + Math.max(0, effect.flights().size() - rowsMax);}
  @if(more > 0)${page.text("keep-out.more", more)}@endif
  @if(!effect.unchecked().isEmpty())
    ${page.text("keep-out.unchecked", effect.unchecked().stream().limit(rowsMax).map(Format::isolateValue).toList())}
    @if(effect.unchecked().size() > rowsMax)${page.text("keep-out.more", effect.unchecked().size() - rowsMax)}@endif
  @endif
  @if(!effect.unseen().isEmpty())
    ${page.text("keep-out.card.unseen", effect.unseen().stream().limit(rowsMax).map(Format::isolateValue).toList())}
    @if(effect.unseen().size() > rowsMax)${page.text("keep-out.more", effect.unseen().size() - rowsMax)}@endif
  @endif
@endif
