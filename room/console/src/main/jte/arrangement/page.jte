<%-- Proposes how two conflicting flights stay apart. Each form is filled in from the declared volumes. --%>
@import hotline.api.request.ArrangementRequest
@import hotline.api.view.ArrangementViews.ArrangementForm
@import hotline.console.conflict.ArrangementPhrases
@import hotline.console.conflict.ConflictText
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param String reference
!{var conflict = ArrangementPhrases.conflictOfForm(page, reference).orElse(null);}
!{var draft = conflict == null ? null : page.api().conflicts().arrangementDraft(conflict.reference()).orElse(null);}
<main class="page" id="main">
  @if(conflict == null)
    @template.part.pane("ac", page.text("arrange.title"), body = @`<p>${page.text("arrangement.no-conflict")}</p>`)
  @else
    !{var text = new ConflictText(page, conflict);}
    !{String we = Format.party(page.line().party());}
    !{String they = Format.party(conflict.otherParty());}
    @template.part.pane("ac", text.title(), body = @`
      <p>${text.levelsAndPlace()} · ${Format.periodHtml(conflict.overlapStart(), conflict.overlapEnd(), page.now())} · <a href="${text.mapUrl()}">${page.text("todo.show-on-map")}</a></p>
      @if(draft == null)
        <p><b>${page.text("arrangement.refused.unknown", they)}</b></p>
      @else
        <p>${page.text("arrangement.narrows")} ${ArrangementPhrases.region(page, draft.region())}</p>
        @if(draft.broad())<p><b>${page.text("arrangement.broad")}</b></p>@endif
      @endif
    `)
    @if(draft != null)
      !{var form = page.form(ArrangementRequest.Propose.class, conflict.reference());}
      @template.part.pane("al", page.text("arrangement.form.levels"), body = @`
        @if(draft.levelsNote() != null)<p>${page.localise(draft.levelsNote())}</p>@endif
        @if(draft.ownLevel() != null)
          !{var levels = form.withId("levels");}
          @template.arrangement.form(levels, conflict, ArrangementForm.LEVELS, fields = @`
            <p class="note">${page.text("arrangement.form.levels.how")}</p>
            <div class="row">
              @template.part.field(levels, "ownLevel", page.text("arrangement.level-of", we), max = 20, required = true, preset = draft.ownLevel())
              @template.part.field(levels, "otherLevel", page.text("arrangement.level-of", they), max = 20, required = true, preset = draft.otherLevel())
            </div>
          `)
        @endif
      `)
      @template.part.pane("at", page.text("arrangement.form.times"), body = @`
        @if(draft.timesNote() != null)<p>${page.localise(draft.timesNote())}</p>@endif
        @if(draft.ownTime() != null)
          !{var times = form.withId("times");}
          @template.arrangement.form(times, conflict, ArrangementForm.TIMES, fields = @`
            <p class="note">${page.text("arrangement.form.times.how")}</p>
            <div class="row">
              @template.part.field(times, "ownTime", page.text("arrangement.time-of", we), max = 30, required = true, preset = ArrangementPhrases.typedTime(draft.ownTime()))
              @template.part.field(times, "otherTime", page.text("arrangement.time-of", they), max = 30, required = true, preset = ArrangementPhrases.typedTime(draft.otherTime()))
            </div>
          `)
        @endif
      `)
      @template.part.pane("aw", page.text("arrangement.form.words"), body = @`
        !{var words = form.withId("words");}
        @template.arrangement.form(words, conflict, ArrangementForm.WORDS, fields = @`
          <p class="note">${page.text("arrangement.form.words.how")}</p>
          @template.part.field(words, "words", page.text("arrangement.words-label"), max = 400, required = true)
        `)
      `)
    @endif
  @endif
</main>
