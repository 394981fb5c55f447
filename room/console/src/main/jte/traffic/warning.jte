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
  <p><b>${page.text(warning.lost() ? "traffic.warning.lost" : "traffic.warning.predicted", Format.isolateValue(warning.begins()))}</b></p>
  @if(!message.own())
    <dl class="facts">
      @if(message.place() != null)@template.part.fact(page.text("field.where"), hotline.console.present.PlaceName.of(page, message.place()))@endif
      @for(int i = 0; i < 2; i++)
        @template.part.fact(names.get(i), page.localise(warning.aircraft().get(i).motion()))
      @endfor
      @if(closest != null)
        @template.part.fact(page.text("field.closest"), Format.isolateValue(closest.distance() + " / " + closest.verticalFt() + " ft"))
      @endif
      @if(!warning.radio().isEmpty())@template.part.fact(page.text("traffic.radio"), Format.isolateWrappableValue(warning.radio()))@endif
    </dl>
    <details class="codes">
      <summary>${page.text("traffic.warning.positions")}</summary>
      @for(int i = 0; i < 2; i++)<p>${names.get(i)}: ${page.localise(warning.aircraft().get(i).place())}</p>@endfor
      @if(closest != null)
        <p>${page.text("traffic.warning.closest", Format.isolateValue(closest.distance()), closest.verticalFt(), Format.isolateValue(closest.at()))}</p>
      @endif
    </details>
    @if(warning.heights() == AlertHeights.MIXED)
      <p class="note">${page.text("traffic.warning.margin", warning.marginFt())}</p>
    @elseif(warning.heights() == AlertHeights.GEOMETRIC)
      <p class="note">${page.word("alert.heights", warning.heights())}</p>
    @endif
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
