<%-- The conflicts that a plan leaves, and the officer's options for them. --%>
@import hotline.console.present.FlightText
@import hotline.console.page.Format
@import hotline.api.request.PlanRequest
@import hotline.api.view.PlanViews
@param hotline.console.page.PageContext page
@param PlanViews.Plan plan
@template.part.table("pr", page.text("plan.remaining"), page.textColumns("plan.remaining.columns"), rows = @`
  @for(var conflict : plan.remaining())
    <tr class="p2">
      <th scope="row"><a href="${page.noticeUrl(conflict.ownEntity())}">${Format.isolateValue(hotline.api.view.ConflictName.of(conflict.ownReference(), conflict.otherReference()))}</a></th>
      <td>
        ${FlightText.link(page, conflict.ownEntity(), conflict.ownReference())} × ${FlightText.link(page, conflict.otherReference(), conflict.otherReference())}
        ${page.partyBadge(conflict.otherParty(), true)}
      </td>
      <td class="full wrap-ok">
        ${page.localise(conflict.why())}
        @if(page.findNotice(conflict.ownEntity()).filter(each -> hotline.console.notice.BroadText.canMakeExact(page, each)).isPresent())
          <a href="${hotline.console.notice.BroadText.exactUrl(conflict.ownEntity())}">${page.text("broad.exact.link")}</a>
        @endif
      </td>
    </tr>
  @endfor
`)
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
