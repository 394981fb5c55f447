<%-- What pilots have to be told. A button confirms only the instructions that are displayed. --%>
@import hotline.api.query.GuidanceApi
@import hotline.api.request.NoticeRequest
@import hotline.console.page.Format
@import java.util.List
@param hotline.console.page.PageContext page
@param GuidanceApi.InstructionGroup group
@param boolean linked = true
!{var all = group.instructions();}
!{var shown = all.stream().limit(6).toList();}
!{var form = page.form(NoticeRequest.ConfirmInstructions.class);}
@if(all.size() == 1)
  @template.part.say(page, page.text("say.label.planned"), List.of(), all.getFirst().phrase())
  @if(linked)<a href="${page.noticeUrl(all.getFirst().entity())}">${page.text("todo.details")}</a>@endif
@else
  @if(shown.stream().anyMatch(each -> hotline.alarms.SpokenLevels.needsQnh(each.phrase())))<p class="whole note">${page.text("say.qnh")}</p>@endif
  <ul class="whole pilots">
    @for(var each : shown)
      <li data-key="${each.id()}">
        <a class="phrase" href="${page.noticeUrl(each.entity())}">${page.localise(each.phrase())}</a>
        @template.part.form(form, css = "commits", explain = false, body = @`
          @template.part.button(form, "ids", each.id(), page.text("pilot.told"), css = "btn")
        `)
      </li>
    @endfor
  </ul>
  @if(all.size() > shown.size())<p class="note">${page.text("pilot.more", all.size() - shown.size())}</p>@endif
@endif
!{String ids = String.join(" ", shown.stream().map(GuidanceApi.PilotInstruction::id).toList());}
<div data-key="${ids}">
  @template.part.form(form, css = "commits", body = @`
    @template.part.button(form, "ids", ids, label = page.text(all.size() == 1 ? "pilot.told" : "pilot.told.all"), css = "btn go big")
  `)
</div>
