<%-- Who has the watch; taking it and handing it over. --%>
@import hotline.api.view.TermsState
@import hotline.api.request.WatchRequest
@param hotline.console.page.PageContext page
<main class="page side" id="main">
  <div class="stack gap1">
    @for(var post : page.ownPosts())
      !{var form = page.form(WatchRequest.Take.class, post.post()).withFields("sound");}
      !{boolean here = post.post().equals(page.request().kept().get("post"));}
      @template.part.pane("w-" + post.post(), page.text("desk.post", post.post()), body = @`
        <div class="contents" id="holder-${post.post()}" data-live>
          <p>@template.watch.onWatch(page, post)</p>
          @if(post.handingTo() != null)<p>${page.text("desk.handing", post.handingTo(), post.handed())}</p>@endif
        </div>
        @template.part.form(form, body = @`
          @template.watch.handedOver(page, post)
          @template.watch.taker(page, form)
          @if(!page.hasUrgentProfile())@template.call.microphoneTest(page)@endif
          <button class="btn${post.officer() == null || post.handingTo() != null ? " go" : ""} big" id="take-${post.post()}" data-live>${page.text("desk.take")}</button>
        `)
        <div class="contents casework" id="handing-${post.post()}" data-live>
          @if(post.officer() != null)@template.watch.handOver(page, post)@endif
        </div>
      `, aside = here ? page.text("desk.here") : null)
    @else
      @template.part.pane("w-none", page.text("desk.none"), live = "no-post", body = @`
        @if(page.isObserver())
          <p>${page.text("desk.none.observer")}</p>
        @elseif(page.view().terms().currentTerms().stream().anyMatch(terms -> terms.state() == TermsState.IN_FORCE))
          <p>${page.text("desk.none.post")}</p>
        @else
          <p>${page.text("desk.none.terms")}</p>
          <p><a class="btn go big" href="/start">${page.text("start.title")}</a></p>
        @endif
        <p><a href="/terms">${page.text("terms.title")}</a></p>
      `)
    @endfor
  </div>
  <div class="stack gap1">
    @if(page.visitor().officer() != null && !page.isObserver())@template.signing.ownKey(page)@endif
    @if(!page.hasUrgentProfile())
    @template.part.pane("wo", page.text("desk.others"), aside = page.text("desk.others.note"), live = "other-posts", body = @`
      @for(var post : page.view().watches().watch())
        @if(!post.party().equals(page.line().party()))
          <p>
            @if(post.officer() == null)${page.partyBadge(post.party(), true)} (${post.post()})@endif
            @template.watch.onWatch(page, post)
          </p>
        @endif
      @endfor
    `)
    @endif
    @template.watch.checks(page)
    @template.language.choice(page)
  </div>
</main>
