<%-- The moves of a plan, each with its flight before and after on the time axis. The officer selects those to apply. --%>
@import hotline.console.board.PlanRows
@import hotline.console.present.FlightText
@import hotline.console.conflict.ConflictText
@import hotline.console.page.Format
@import hotline.api.request.PlanRequest
@import hotline.api.view.PlanViews
@import java.util.List
@param hotline.console.page.PageContext page
@param PlanViews.Plan plan
@param PlanRows rows
!{var form = page.form(PlanRequest.Apply.class, plan.id());}
!{boolean open = !plan.state().inProgress() && !plan.moves().stream().allMatch(PlanViews.PlannedMove::applied);}
!{var sent = page.request().form().getOrDefault("notices", List.of());}
!{String colour = page.partyStyleCode(page.line().party());}
@template.part.form(form, id = "moves-" + plan.id(), body = @`
  @template.part.pane("pm", page.text("plan.moves"), flush = true, aside = @`
    <svg class="key wide" aria-hidden="true"><rect class="before" x="1" y="5" width="26" height="5"/></svg> ${page.text("plan.stays.before")}
    <svg class="key wide trace ${colour}" aria-hidden="true"><rect y="6" width="28" height="4"/></svg> ${page.text("plan.stays.after")}
  `, body = @`
    <table class="board moves">
      @for(var section : rows.moves())
        <tbody>
          @template.plan.heading(page, section.axis())
          @for(var each : section.rows())
            !{var move = each.move();}
            <tr data-key="${move.entity()}">
              <th scope="row">
                <label>
                  @if(open && !move.applied())
                    <input type="checkbox" name="${form.checkedFieldName("notices")}" value="${move.entity()}" data-resolves="${move.resolves().size()}"
                           checked="${form.isRedisplayed() ? sent.contains(move.entity()) : !plan.leftOut().contains(move.entity())}">
                  @endif
                  ${Format.isolateWrappableValue(FlightText.nameOf(move.label(), move.reference()))}
                </label>
              </th>
              @if(each.row() != null)@template.lane.route(page, each.row().flight())@else<td></td>@endif
              <td class="when">@template.lane.lane(each.after(section.axis()), colour, before = each.before().orElse(null))</td>
              <td class="more">
                @if(move.applied())<b>${page.text("plan.move.applied")}:</b>@endif
                <b>${page.localise(move.describe())}</b>
                · ${FlightText.levelsAfter(page, move)} · ${FlightText.timesAfter(page, move)}
                @if(!move.resolves().isEmpty())· ${page.text("plan.move.resolves", move.resolves().stream().map(conflict -> Format.isolateValue(ConflictText.nameOf(page, conflict))).toList())}@else· ${page.localise(plan.purposeOf(move))}@endif
                @if(move.totalFeet() != move.verticalFeet() || move.totalSeconds() != move.seconds())
                  · ${page.text("plan.move.total", PlanViews.describeMove(move.totalFeet(), move.totalSeconds()))}
                @endif
                @if(!move.requires().isEmpty())· ${page.text("plan.move.requires", move.requires().stream().map(other -> FlightText.link(page, other, other)).toList())}@endif
                @for(var caution : rows.cautionsOf(move))<p class="meets">${hotline.console.page.AlarmShapes.renderShape("p3")} ${page.localise(caution)}</p>@endfor
              </td>
            </tr>
          @endfor
        </tbody>
      @endfor
    </table>
  `)
  @if(open)<div class="row"><button class="btn go big">${page.text("plan.apply")}</button></div>@endif
  @for(var move : plan.moves())
    @if(move.stay() != null)
      @template.part.pane("ps-" + move.reference(), page.text("plan.stays", FlightText.nameOf(move.label(), move.reference()), move.stay().describe()), body = @`
        ${hotline.console.map.MovedStayMap.of(page, move, move.stay()).pane()}
      `)
    @endif
  @endfor
`)
