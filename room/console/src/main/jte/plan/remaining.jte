<%-- The conflicts that a plan leaves: the officer's options for them, each reason once, and their flights. --%>
@import hotline.api.request.PlanRequest
@import hotline.api.view.ConflictName
@import hotline.api.view.PlanViews
@import hotline.console.board.BoardLane
@import hotline.console.notice.BroadText
@import hotline.console.page.Format
@import hotline.console.present.FlightText
@param hotline.console.page.PageContext page
@param PlanViews.Plan plan
@param hotline.console.board.PlanRows rows
@template.part.pane("pr", page.text("plan.remaining"), flush = true, body = @`
  <div class="stack reasons">
    @for(var reason : rows.remainingByReason().entrySet())
      <p>
        <b>@for(var conflict : reason.getValue()) <a href="${page.noticeUrl(conflict.ownEntity())}">${Format.isolateValue(ConflictName.of(conflict.ownReference(), conflict.otherReference()))}</a>@endfor:</b>
        ${page.localise(reason.getKey())}
      </p>
    @endfor
    !{boolean searched = plan.remaining().stream().anyMatch(each -> each.reason() != PlanViews.RemainingReason.NOT_KNOWN);}
    @if(searched && !plan.state().inProgress())
      <div class="row">
        @if(!plan.twiceAsFar())
          !{var wider = page.form(PlanRequest.Resolve.class).withId("wider");}
          @template.part.form(wider, css = "row", body = @`
            @template.part.button(wider, "twiceAsFar", "yes", page.text("plan.twice-as-far"))
          `)
        @endif
        !{var sideways = page.form(PlanRequest.Resolve.class).withId("sideways");}
        @template.part.form(sideways, css = "row", body = @`
          @template.part.hidden(sideways, "twiceAsFar", "yes")
          @template.part.button(sideways, "moveStays", "yes", page.text("plan.move-stays"))
        `)
        @template.part.form(page.form(PlanRequest.Unable.class, plan.id()), css = "row", body = @`
          <button class="btn big">${page.text("plan.unable")}</button>
        `)
      </div>
      <p class="note">${page.text("plan.move-stays.why")}</p>
    @endif
  </div>
  <table class="board">
    @for(var section : rows.remaining())
      <tbody>
        @template.plan.heading(page, section.axis())
        @for(var row : section.rows())
          !{String entity = row.notice().entity();}
          <tr>
            <th scope="row"><a href="/flights?select=flight:${entity}#flight-${entity}">${Format.isolateWrappableValue(row.flight().name())}</a></th>
            @template.lane.route(page, row.flight())
            <td class="when">@template.lane.lane(BoardLane.of(section.axis(), row), page.partyStyleCode(row.notice().party()))</td>
            <td class="more">
              ${row.flight().times()}
              @for(var conflict : rows.remainingOf(row))
                · <b>${Format.isolateValue(ConflictName.of(conflict.ownReference(), conflict.otherReference()))}</b> ${FlightText.link(page, conflict.otherReference(), conflict.otherReference())}
              @endfor
              @if(BroadText.canMakeExact(page, row.notice()))· <a href="${BroadText.exactUrl(entity)}">${page.text("broad.exact.link")}</a>@endif
            </td>
          </tr>
        @endfor
      </tbody>
    @endfor
  </table>
`)
