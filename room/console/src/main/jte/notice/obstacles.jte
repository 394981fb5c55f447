<%-- The keep-outs and blocks that a flight crosses, and what clears each. For a declared flight, a
     choice opens "Amend". For the flight in a form ("typed"), it changes the form and checks again. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@import hotline.api.view.FlightObstacle
@import hotline.console.notice.ObstacleForm
@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
@param java.util.List<FlightObstacle> obstacles
@param String entity = null
@param hotline.api.page.Pages.Request typed = null
@param String flight = null
@for(var obstacle : obstacles.stream().limit(10).toList())
  <div class="stack tight obstacle" data-key="${"obstacle:" + entity + obstacle.id()}">
    <p>
      @if(flight != null)
        <b>${hotline.console.page.Format.isolateValue(flight)}</b>
      @else
        <a href="${obstacle.keepOut() ? page.messageUrl(obstacle.id()) : page.noticeUrl(obstacle.id())}">${AlarmShapes.renderLabelledShape("p2", page.text("obstacle.crosses", obstacle.name()))}</a>
      @endif
      @if(obstacle.choices().isEmpty())${page.text("obstacle.no-choice")}@endif
    </p>
    @if(!obstacle.choices().isEmpty())
      !{var refused = obstacle.choices().stream().filter(FlightObstacle.Choice::refused).map(FlightObstacle.Choice::words).toList();}
      <div class="row">
        @for(var choice : obstacle.choices().stream().filter(each -> typed != null || !each.refused()).toList())
          !{var label = page.text("obstacle.choice", choice.words());}
          !{var fields = typed == null ? null : ObstacleForm.changedFields(page.api(), typed, choice).orElse(null);}
          @if(fields != null)
            !{var form = page.form(NoticeRequest.Declare.class).withFields("do");}
            @template.part.form(form, css = "row", explain = false, body = @`
              @for(var field : fields.entrySet())
                @for(String value : field.getValue())<input type="hidden" name="${field.getKey()}" value="${value}">@endfor
              @endfor
              @template.part.button(form, "do", "check", label, css = "btn")
            `)
          @elseif(entity != null && page.offers(Right.SPEAK))
            <a class="btn" href="${ObstacleForm.amendUrl(entity, obstacle, choice)}">${label}</a>
          @else
            <b>${label}</b>
          @endif
        @endfor
      </div>
      @if(typed != null || refused.size() < obstacle.choices().size())<p class="note">${page.text("obstacle.unchecked")}</p>@endif
      @if(!refused.isEmpty())<p><b>${page.text("obstacle.refused", FlightObstacle.either(refused))}</b></p>@endif
    @endif
  </div>
@endfor
