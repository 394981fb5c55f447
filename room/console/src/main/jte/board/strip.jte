<%-- A row of take-off times or levels, each with the number of conflicts that it would leave. --%>
@import hotline.console.board.ChoiceStrip
@import hotline.console.page.Texts
@import java.util.List
@param hotline.console.page.PageContext page
@param hotline.console.board.SelectedFlight selected
@param List<ChoiceStrip.Part> parts
@param boolean ofTimes
!{String kind = ofTimes ? "take-offs" : "levels";}
<div class="choice-strip ${kind}" id="${kind}" role="group" aria-labelledby="${kind}-name">
  <span id="${kind}-name">${page.text(ofTimes ? "board.strip.times" : "board.strip.levels")}</span>
  <div dir="ltr">
    @for(var part : parts)
      <div class="${part.style()}">
        @for(var each : part.choices())
          !{var move = each.move();}
          !{long change = ofTimes ? move.seconds() : move.feet();}
          !{String id = (ofTimes ? "time-" : "level-") + change;}
          !{String value = ofTimes ? selected.timeAfter(move) : selected.levelAfter(move);}
          !{String name = Texts.plainText("board.prospect", value, selected.describeResult(each));}
          <a id="${id}" href="${selected.urlOf(move, id)}" data-choice data-count="${part.count()}" data-planned="${change == 0}" aria-current="${move.equals(selected.move()) ? "true" : null}" aria-label="${name}" title="${name}"><span class="${!ofTimes || selected.namesTime(move) ? "named" : null}">${value}</span></a>
        @endfor
        @if(ofTimes)<b aria-hidden="true">@if(part.isUnknown() && part.choices().size() > 4)${page.text("board.left.not-known")}@else${part.count()}@endif</b>@endif
      </div>
    @endfor
  </div>
</div>
