<%-- Proposals with their changes, then the terms in force. --%>
@import hotline.console.page.Format
@import hotline.api.request.TermsRequest
@import hotline.api.view.TermsState
@param hotline.console.page.PageContext page
@param hotline.console.page.Assets assets
!{var all = page.view().terms().currentTerms();}
<main class="page side" id="main">
  <div class="contents casework" id="terms-texts" data-live>
    @for(var terms : all)
      @if(terms.state() != TermsState.IN_FORCE)
        @template.terms.proposal(page, terms)
        @template.terms.signatures(page, terms)
      @endif
    @endfor
    !{var inForce = all.stream().filter(terms -> terms.state() == TermsState.IN_FORCE).findFirst().orElse(null);}
    @if(inForce == null)
      @template.part.pane("t0", page.text("terms.none"), body = @`<p>${page.text("terms.none.note")}</p>`)
    @else
      @template.part.pane("t-" + inForce.hash(), page.text("terms.in-force", inForce.number()), body = @`
        @template.terms.agreement(page, inForce)
        <p class="note">${page.text("terms.file-counts")}</p>
      `)
    @endif
  </div>
  <div class="stack gap1">
    @template.terms.map(page, assets)
    <div class="stack gap1 casework" id="terms-state" data-live>
      @if(inForce != null)@template.terms.signatures(page, inForce)@endif
      @template.terms.rules(page, page.view().rulesVersion().rules())
      @template.part.pane("te", page.text("terms.ended"), body = @`
        @for(var terms : page.view().terms().endedTerms().stream().limit(20).toList())
          !{var end = terms.end();}
          <article class="motion">
            <b>${page.text("terms.number", terms.number())} · ${page.word("terms.state", terms.state())}</b>
            @if(end != null)
              ${page.partyBadge(end.by(), true)} ${page.time(end.said())}
              @if(!end.scope().isEmpty())<p>${page.text("motion.against", Format.userText(end.scope()))}</p>@endif
              @if(!end.reason().isEmpty())<blockquote>${Format.userText(end.reason())}</blockquote>@endif
            @endif
          </article>
        @else
          <p class="soft">${page.text("page.empty")}</p>
        @endfor
      `)
    </div>
    @if(!page.isReadOnly())
      !{var form = page.form(TermsRequest.Propose.class);}
      @template.part.pane("tp", page.text("terms.propose"), body = @`
        <p><a class="btn" href="/terms/draft">${page.text("terms.to-draft")}</a></p>
        @template.part.fold(form, page.text("terms.from-file"), upload = true, body = @`
          <p>${page.text("terms.from-file.note", @`<code>hotline terms change</code>`)}</p>
          <label class="stack tight">${page.text("terms.file")}<input type="file" name="file" required></label>
          @template.part.field(form, "lapses", page.text("terms.lapses-field"), max = 40)
          <p class="note">${page.text("terms.propose.note", Format.party(page.line().party()))}</p>
          <button class="btn big">${page.text("terms.propose.send")}</button>
        `)
      `)
    @endif
  </div>
</main>
