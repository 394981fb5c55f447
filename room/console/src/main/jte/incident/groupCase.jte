<%-- One case of the working group: first what is agreed, then what is not. --%>
@import hotline.console.incident.CaseOptions
@import hotline.console.page.Format
@import hotline.api.request.CaseRequest
@import hotline.api.request.FileRequest
@import hotline.api.view.casefile.WorkingGroupViews
@param hotline.console.page.PageContext page
@param WorkingGroupViews.Case file
!{var reference = file.reference();}
@template.incident.apart(page, body = @`
  <div class="stack gap1 wide casework" id="case-file" data-live>
    @template.part.pane("ch", Format.userText(file.title()), body = @`
      <dl class="facts">
        <dt>${page.text("file.opened-by")}</dt><dd>@template.incident.by(page, file.by(), file.seat())</dd>
        <dt>${page.text("file.about")}</dt><dd>@template.incident.refers(page, file.refers())</dd>
        @if(file.next() != null)<dt>${page.text("group.next")}</dt><dd>${page.time(file.next())}</dd>@endif
      </dl>
    `)
    <div class="page two">
      @template.incident.motions(page, "ca", page.text("group.agreed"), file.agreed(), seats = true)
      @template.incident.motions(page, "cd", page.text("group.differing"), file.differing(), seats = true, closed = file.closings().closed())
    </div>
    @template.part.pane("cg", page.text("group.agenda"), body = @`
      @for(var item : file.agenda())
        <h3>${item.number()}. ${Format.userText(item.text())}</h3>
        <div class="page two">
          @for(var position : item.positions())
            <div class="motion">
              ${page.partyBadge(position.party(), true)}
              <p>${position.words() == null ? page.text("group.no-position") : Format.userText(position.words())}</p>
              @template.incident.entered(page, position.by(), position.seat())
            </div>
          @endfor
        </div>
        !{var form = page.form(CaseRequest.Position.class, reference).withId("position-" + item.number());}
        @template.part.fold(form, page.text("group.position", item.number()), body = @`
          @template.part.hidden(form, "item", item.number())
          @template.part.area(form, "words", page.text("file.text"))
          @template.incident.seat(page, form)
          <button class="btn big">${page.text("file.send")}</button>
        `)
      @endfor
    `)
  </div>
  <div class="stack gap1 casework" id="case-minutes" data-live>
    @template.incident.motions(page, "cm", page.text("motion.sort.minutes"), file.minutes(), seats = true, closed = file.closings().closed())
    @template.incident.handedOff(page, file.handedOff())
  </div>
  <div class="stack gap1 casework" id="case-actions" data-live>
    @if(!page.isReadOnly())
      @template.part.pane("cf", page.text("group.add"), body = @`
        !{var propose = page.form(CaseRequest.Propose.class, reference);}
        !{var none = page.text("page.none");}
        @template.part.fold(propose, page.text("group.propose"), body = @`
          @template.part.area(propose, "words", page.text("motion.words"))
          @template.part.select(propose, "narrows", page.text("file.narrows"), CaseOptions.proposalOptions(file), none)
          @template.part.select(propose, "terms", page.text("group.terms"), CaseOptions.proposedTermsOptions(page), none)
          @template.incident.seat(page, propose)
          <button class="btn big">${page.text("file.send")}</button>
        `)
        !{var minutes = page.form(CaseRequest.Minutes.class, reference);}
        @template.part.fold(minutes, page.text("group.minutes"), body = @`
          @template.part.area(minutes, "words", page.text("motion.words"), max = 4000)
          @template.part.field(minutes, "next", page.text("group.minutes.next"), max = 40)
          @template.incident.seat(page, minutes)
          <button class="btn big">${page.text("file.send")}</button>
        `)
        @template.incident.wording(page, page.form(FileRequest.Fact.class, reference), page.text("motion.fact"))
      `)
    @endif
    @template.incident.dues(page, reference, file.dues(), file.closings().closed())
    @template.incident.closing(page, reference, file.closings(), seats = true)
  </div>
`)
