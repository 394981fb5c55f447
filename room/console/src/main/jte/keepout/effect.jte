<%-- What a keep-out means for this party: its summary, and the first aircraft and flights with their times. --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.KeepOutViews.KeepOutEffect effect
@param hotline.text.Sentence summary
@param int rowsMax
@if(effect == null)
  <p><b>${page.localise(summary)}</b></p>
@elseif(!effect.affectsAny())
  <p>${page.localise(summary)}</p>
@else
  <p><b>${page.text("keep-out.card.list")}</b></p>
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
        ${Format.periodHtml(flight.enters(), flight.leaves(), page.now())} · ${page.word("notice.state", flight.state())}
      </li>
    @endfor
  </ul>
  !{int more = Math.max(0, effect.aircraft().size() - rowsMax) + Math.max(0, effect.flights().size() - rowsMax);}
  @if(more > 0)<p class="note">${page.text("keep-out.more", more)}</p>@endif
  @if(!effect.unchecked().isEmpty())
    <p>
      ${page.text("keep-out.unchecked", effect.unchecked().stream().limit(rowsMax).map(Format::isolateValue).toList())}
      @if(effect.unchecked().size() > rowsMax)${page.text("keep-out.more", effect.unchecked().size() - rowsMax)}@endif
    </p>
  @endif
  @if(!effect.unseen().isEmpty())
    !{var unseen = effect.unseen().stream().limit(rowsMax).map(Format::isolateValue).toList();}
    <p>
      ${page.text("keep-out.unseen", unseen)}
      @if(effect.unseen().size() > rowsMax)${page.text("keep-out.more", effect.unseen().size() - rowsMax)}@endif
    </p>
  @endif
@endif
