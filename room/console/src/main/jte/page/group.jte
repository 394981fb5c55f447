@import hotline.console.incident.WaitingCounts
@import hotline.console.page.Format
@import hotline.api.request.CaseRequest
@param hotline.console.page.PageContext page
!{var waiting = WaitingCounts.of(page);}
@template.incident.apart(page, body = @`
  @if(!page.isReadOnly())
    !{var form = page.form(CaseRequest.Open.class);}
    @template.part.opener("go", form, page.text("group.open"), body = @`
      @template.part.form(form, body = @`
        @template.part.field(form, "title", page.text("file.subject"), max = 120, required = true)
        @template.part.area(form, "agenda", page.text("group.open.agenda"), max = 4000)
        @template.part.field(form, "refers", page.text("group.open.refers"), max = 1000)
        @template.incident.seat(page, form)
        <button class="btn big">${page.text("file.send")}</button>
      `)
    `)
  @endif
  <div class="stack gap1 casework" id="case-list" data-live>
    @template.part.table("gl", page.text("group.cases"), page.textColumns("group.columns"), rows = @`
      @for(var file : page.view().workingGroup().cases().stream().limit(200).toList())
        <tr>
          <th scope="row"><a href="${page.urlFor("/group/" + file.reference())}">${Format.isolateValue(file.reference())}</a></th>
          <td>${page.partyBadge(file.by().party(), true)}</td>
          <td class="full">${Format.userText(file.title())}
            @if(waiting.awaitsAnswerIn(file.reference()))<span class="tag">${page.text("waiting.tag")}</span>@endif
          </td>
          <td>${file.agreed()}</td>
          <td>${file.open()} @template.incident.standing(page, file.closed(), file.overdue())</td>
          <td>${page.localise(file.next())}</td>
        </tr>
      @endfor
    `, none = page.text("group.none"), aside = page.text("page.newest", page.view().workingGroup().cases().size()))
    @template.incident.handedOff(page, page.view().workingGroup().handedOff())
  </div>
`)
