<%-- The part of a keep-out's page that gives its facts, and the moves that clear it. --%>
@import hotline.console.keepout.KeepOutDisplay
@import hotline.console.notice.ObstacleForm
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.MessagingViews.Message message
!{var keepOut = page.findKeepOut(message.id()).orElse(null);}
<div class="wide" id="affected" data-live>
  @template.part.pane("ka", page.text("keep-out.name"), body = @`
    @if(keepOut == null)
      !{boolean forOthers = !message.own() && !message.understood().addressees().contains(page.line().party());}
      @template.keepout.fields(page, message.understood().keepOut(), message, page.text(forOthers ? "keep-out.card.for-others" : "keep-out.card.unchecked"))
    @else
      @template.keepout.fields(page, keepOut.area(), message, @`@template.keepout.effect(page, keepOut.affected(), keepOut.summary(), 500)`)
      @for(var flight : KeepOutDisplay.affectedFlights(keepOut).stream().limit(6).toList())
        @for(var obstacle : ObstacleForm.obstaclesOf(page, flight.entity()).stream().filter(each -> each.id().equals(message.id())).toList())
          @template.notice.obstacles(page, java.util.List.of(obstacle), entity = flight.entity(), flight = flight.name())
        @endfor
      @endfor
      <div class="row">@template.keepout.checking(page, keepOut)</div>
    @endif
  `)
</div>
