<%-- The body of the item about a post without sound. The officer of that post has nobody to call. --%>
@import hotline.api.alarm.WarningKind
@param hotline.console.page.PageContext page
@param hotline.api.view.Views.Trouble warning
!{var post = page.currentPost().filter(page::holdsWatch).filter(each -> WarningKind.SILENT_POST.about(each.post()).code().equals(warning.code()));}
@if(post.isPresent() && page.may(hotline.api.request.Right.URGENT))
  <p>${page.text("post.silent.here", post.get().post())}</p>
  <button class="btn big" type="button" data-sound-test>${page.text("todo.sound-on")}</button>
@else
  @template.todo.link(page.localise(warning.sentence()), "/watch", page.text("todo.show"))
@endif
