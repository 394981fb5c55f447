<%-- A text for all parties to sign, with signatures, dissent and vetoes. In a case, one signs from a seat. --%>
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.api.request.FileRequest
@import hotline.api.request.IncidentRequest
@import hotline.api.view.casefile.CaseViews
@import hotline.api.view.casefile.MotionSort
@import hotline.api.view.casefile.MotionState
@param hotline.console.page.PageContext page
@param CaseViews.Motion motion
@param boolean seats = false
@param boolean closed = false
!{boolean maySign = motion.maySign() && !closed;}
!{var item = motion.by().id();}
!{boolean finding = motion.sort() == MotionSort.FINDING;}
!{boolean hasDissent = !motion.dissents().isEmpty();}
!{boolean signedByAll = motion.state() == MotionState.AGREED;}
<article class="motion stack tight ${motion.state() == MotionState.VETOED || hasDissent ? "p2" : ""}" id="m-${item}">
  @if(finding)<h3>${page.text(signedByAll && !hasDissent ? "incident.joint-finding" : "motion.sort.finding")}</h3>@endif
  <p class="strong">${Format.userText(motion.words())}</p>
  @for(var signature : motion.dissents())
    <p class="strong">${page.partyBadge(signature.by().party(), true)} ${page.text("motion.dissents", Format.userText(signature.dissent()))}</p>
  @endfor
  @for(String party : motion.needed())
    !{var decline = motion.standingDeclineBy(party).orElse(null);}
    @if(decline != null)
      <p class="strong">${page.partyBadge(party, true)} ${page.text("motion.declines", Format.userText(decline.reason()))}</p>
    @elseif(motion.signatures().stream().noneMatch(signature -> signature.by().party().equals(party))
        && motion.vetoes().stream().noneMatch(veto -> veto.by().party().equals(party)))
      <p>${page.partyBadge(party, true)} ${page.text("terms.not-signed")}</p>
    @endif
  @endfor
  @if(maySign)
    <div class="decisions">
      !{var agree = page.form(FileRequest.Agree.class, item);}
      @template.part.fold(agree, page.text("motion.sign"), body = @`
        @if(seats)@template.incident.seat(page, agree)@endif
        <p class="note">${page.text("motion.sign.note")}</p>
        <button class="btn big">${page.text("file.send")}</button>
      `)
      @if(finding)
        !{var dissent = page.form(FileRequest.Agree.class, item).withId("dissent-" + item);}
        @template.part.fold(dissent, page.text("motion.sign-with-dissent"), body = @`
          <label class="stack tight">
            <span class="soft xs">${page.text("motion.dissent")}</span>
            <textarea name="${dissent.checkedFieldName("dissent")}" dir="auto" maxlength="1000" required>${dissent.fieldValue("dissent", "")}</textarea>
          </label>
          <p class="note">${page.text("motion.sign.note")}</p>
          <button class="btn big">${page.text("file.send")}</button>
        `)
        @if(motion.standingDeclineBy(page.line().party()).isEmpty())
          !{var decline = page.form(IncidentRequest.Decline.class, item);}
          @template.part.fold(decline, page.text("motion.decline"), body = @`
            @template.part.area(decline, "reason", page.text("file.reason"), max = 900)
            <p class="note">${page.text("motion.decline.note")}</p>
            <button class="btn big">${page.text("file.send")}</button>
          `)
        @endif
      @else
        !{var refuse = page.form(FileRequest.Veto.class, item);}
        @template.part.fold(refuse, page.text("motion.veto"), body = @`
          @template.part.field(refuse, "scope", page.text("motion.scope"), required = true)
          @template.part.area(refuse, "reason", page.text("file.reason"))
          @if(seats)@template.incident.seat(page, refuse)@endif
          <p class="note">${page.text("motion.veto.note")}</p>
          <button class="btn big">${page.text("motion.veto")}</button>
        `)
      @endif
    </div>
  @endif
  <p class="row">
    <b>${signedByAll && hasDissent ? page.text("motion.signed-with-dissent") : page.word("motion.state", motion.state())}</b>
    <span>${page.text("motion.by", Format.party(motion.by().party()))}</span>
    @if(motion.narrows() != null)<a href="#m-${motion.narrows()}">${page.text("motion.narrows")}</a>@endif
  </p>
  <details data-key="signatures">
    <summary>${page.text("motion.signatures")}</summary>
    @for(var signature : motion.signatures())<p>@template.incident.by(page, signature.by(), signature.seat())</p>@endfor
  </details>
  @for(var veto : motion.vetoes())
    <p>${AlarmShapes.renderLabelledShape("p2", page.text("motion.veto"))} @template.incident.by(page, veto.by(), veto.seat())</p>
    <p>${page.text("motion.against", Format.userText(veto.scope()))}</p>
    <blockquote>${Format.userText(veto.reason())}</blockquote>
  @endfor
  @if(motion.next() != null)<p>${page.text("group.next")}: ${page.time(motion.next())}</p>@endif
  @if(motion.by().own() && motion.state() == MotionState.OPEN && !closed)@template.incident.retract(page, item)@endif
</article>
