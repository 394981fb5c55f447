<%-- The moves of a plan. The officer selects those to apply. --%>
@import hotline.console.present.FlightText
@import hotline.console.conflict.ConflictText
@import hotline.console.page.Format
@import hotline.api.request.PlanRequest
@import hotline.api.view.PlanViews
@import java.util.List
@param hotline.console.page.PageContext page
@param PlanViews.Plan plan
!{var form = page.form(PlanRequest.Apply.class, plan.id());}
!{boolean open = !plan.state().inProgress() && !plan.moves().stream().allMatch(PlanViews.PlannedMove::applied);}
!{var sent = page.request().form().getOrDefault("notices", List.of());}
@template.part.form(form, id = "moves-" + plan.id(), body = @`
  @template.part.table("pm", page.text("plan.moves"), page.textColumns("plan.moves.columns"), rows = @`
    @for(var move : plan.moves())
      <tr>
        <th scope="row">
          <label>
            @if(open && !move.applied())
              <input type="checkbox" name="${form.checkedFieldName("notices")}" value="${move.entity()}"
                     checked="${!form.isRedisplayed() || sent.contains(move.entity())}">
            @endif
            ${Format.isolateValue(FlightText.nameOf(move.label(), move.reference()))}
          </label>
        </th>
        <td class="full">
          <b>${page.localise(move.describe())}</b>
          @if(move.totalFeet() != move.verticalFeet() || move.totalSeconds() != move.seconds())
            · ${page.text("plan.move.total", PlanViews.describeMove(move.totalFeet(), move.totalSeconds()))}
          @endif
          @if(!move.requires().isEmpty())· ${page.text("plan.move.requires", move.requires().stream().map(each -> FlightText.link(page, each, each)).toList())}@endif
        </td>
        <td class="nw">${FlightText.levelsAfter(page, move)}</td>
        <td>${FlightText.timesAfter(page, move)}</td>
        <td class="wrap-ok">@for(String conflict : move.resolves())${Format.isolateValue(ConflictText.nameOf(page, conflict))} @endfor</td>
        <td>${move.applied() ? page.text("plan.move.applied") : page.text("plan.move.proposed")}</td>
      </tr>
    @endfor
  `)
  @for(var move : plan.moves())
    @if(move.stay() != null)
      @template.part.pane("ps-" + move.reference(), page.text("plan.stays", FlightText.nameOf(move.label(), move.reference()), move.stay().describe()), body = @`
        ${hotline.console.map.MovedStayMap.of(page, move, move.stay()).pane()}
      `)
    @endif
  @endfor
  @if(open)<div class="row"><button class="btn go big">${page.text("plan.apply")}</button></div>@endif
`)
