@import hotline.console.page.Html
@import hotline.console.page.AlarmShapes
@import hotline.api.view.MessagingViews
@param hotline.console.page.PageContext page
@param MessagingViews.Watch post
@if(post.officer() == null)
  ${AlarmShapes.renderLabelledShape("p2", page.text("desk.nobody"))}
@else
  !{gg.jte.Content person = @`@template.inline.person(page, post.party(), post.officer(), post = post.post())`;}
  ${page.text("desk.officer", Html.of(person), post.since())}
@endif
