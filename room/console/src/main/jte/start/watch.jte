<%-- The second step: taking the watch at this screen's post. --%>
@import hotline.api.request.WatchRequest
@param hotline.console.page.PageContext page
!{var post = page.currentPost().orElse(null);}
@if(post == null)
  <p>${page.text("desk.none.post")}</p>
@else
  !{var form = page.form(WatchRequest.Take.class, post.post()).withFields("sound");}
  @template.part.form(form, body = @`
    @template.watch.taker(page, form)
    <button class="btn go big">${page.text("desk.take")}</button>
  `)
@endif
