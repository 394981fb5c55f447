<%-- The exhibits, each with the view of every other party. --%>
@import hotline.console.incident.CaseOptions
@import hotline.console.incident.IncidentTimeline
@import hotline.console.page.Format
@import hotline.api.view.casefile.AssessmentWord
@import hotline.api.view.casefile.CaseViews
@import hotline.api.view.casefile.DisclosureCheck
@import hotline.api.view.casefile.ExhibitState
@import hotline.api.request.FileRequest
@import hotline.api.request.IncidentRequest
@import java.util.List
@param hotline.console.page.PageContext page
@param List<CaseViews.Exhibit> exhibits
@param String incident = ""
@param List<hotline.api.view.casefile.EvidenceViews.EvidenceTransfer> transfers = List.of()
!{var words = CaseOptions.translatedOptions(page, "exhibit.we", "ACCEPTS", "DISPUTES", "CANNOT_VERIFY", "NO_FIRM_INFORMATION");}
@template.part.table("ie", page.text("exhibit.heading"), page.textColumns("exhibit.columns"), rows = @`
  @for(var exhibit : exhibits)
    !{var id = exhibit.by().id();}
    !{boolean stands = exhibit.state() == ExhibitState.STANDS;}
    <tr class="${exhibit.holds() == DisclosureCheck.FALSE ? "p2" : stands ? null : "past"}" id="e-${id}">
      <th scope="row">${Format.isolateValue(IncidentTimeline.exhibitLabel(exhibits, exhibit))}</th>
      <td>${page.partyBadge(exhibit.by().party(), true)}</td>
      <td class="full">
        @template.incident.exhibit(page, exhibit)
        @if(hotline.console.incident.TransferText.isDeletable(exhibits, exhibit, transfers))
          !{var delete = page.form(IncidentRequest.DeleteReceived.class, incident).withId("delete-" + id);}
          @template.part.fold(delete, page.text("transfer.delete"), body = @`
            @template.part.hidden(delete, "evidence", id)
            <p class="note">${page.text("transfer.delete.note", Format.party(exhibit.by().party()))}</p>
            <button class="btn big">${page.text("transfer.delete")}</button>
          `)
        @endif
        @if(CaseOptions.isOwnClaim(exhibit))@template.incident.retract(page, id)@endif
      </td>
      <td>@template.incident.when(page, exhibit.from(), exhibit.to())</td>
      <td>
        @template.incident.entered(page, exhibit.by())
        @if(exhibit.sealedAt() != null && !exhibit.sealedAt().equals(exhibit.by().said()))
          <p class="note">${page.text("exhibit.sealed", exhibit.sealedAt())}</p>
        @endif
      </td>
      <td class="full">
        @for(var view : exhibit.views())
          ${page.partyBadge(view.party(), true)}
          @template.incident.remark(page, page.word("exhibit.view", view.word()), view.reason(), view.by(),
            warn = view.word() == AssessmentWord.DISPUTES)
        @endfor
        @if(exhibit.mayAssess())
          !{var form = page.form(FileRequest.Assess.class, id);}
          @template.part.fold(form, page.text("exhibit.assess"), body = @`
            @template.part.choice(form, "word", page.text("exhibit.our-view"), words)
            @template.part.field(form, "reason", page.text("exhibit.reason"))
            <button class="btn big">${page.text("file.send")}</button>
          `)
        @endif
      </td>
    </tr>
  @endfor
`, none = page.text("page.empty"))
