<%-- A generated WARNING, in the reader's language. Its sender needs only the first line. --%>
@import hotline.api.view.traffic.AlertHeights
@import hotline.api.view.traffic.TrafficWarning
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.MessagingViews.Message message
@param TrafficWarning warning
!{var closest = warning.closest();}
!{var names = java.util.stream.IntStream.range(0, 2).mapToObj(i -> warning.aircraft().get(i).callSign() == null
    ? page.text("traffic.warning.aircraft", i + 1) : Format.isolateValue(warning.aircraft().get(i).callSign())).toList();}
<div class="whole traffic-warning">
  <p>
    <b>${page.text(warning.lost() ? "traffic.warning.lost" : "traffic.warning.predicted", Format.isolateValue(warning.begins()))}</b>
    @if(closest != null)
      <span class="line">${page.text("traffic.warning.closest", Format.isolateValue(closest.distance()), closest.verticalFt(), Format.isolateValue(closest.at()))}</span>
    @endif
  </p>
  @if(!message.own())
    <dl>
      @for(int i = 0; i < 2; i++)
        <dt>${names.get(i)}</dt>
        <dd>${page.localise(warning.aircraft().get(i).motion())} <span class="line soft">${page.localise(warning.aircraft().get(i).place())}</span></dd>
      @endfor
    </dl>
    @if(warning.heights() == AlertHeights.MIXED)
      <p class="note">${page.text("traffic.warning.margin", warning.marginFt())}</p>
    @elseif(warning.heights() == AlertHeights.GEOMETRIC)
      <p class="note">${page.word("alert.heights", warning.heights())}</p>
    @endif
    @if(!warning.radio().isEmpty())<p class="note">${page.text("traffic.radio")}: ${Format.isolateWrappableValue(warning.radio())}</p>@endif
    @for(var claim : warning.advice())
      <p>
        @if(claim.action() == null)
          ${page.text("traffic.warning.no-advice", Format.party(message.from()), names.get(claim.aircraft()), Format.isolateValue(claim.since()))}
        @else
          ${page.text("traffic.warning.advice", Format.party(message.from()), names.get(claim.aircraft()), Format.isolateValue(claim.since()), claim.action())}
        @endif
      </p>
    @endfor
    @if(!warning.advice().isEmpty())<p class="note">${page.text("traffic.warning.own-advice")}</p>@endif
  @endif
</div>
