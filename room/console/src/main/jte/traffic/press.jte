<%-- A form of the officer who has the watch at this post. --%>
@import gg.jte.Content
@import hotline.console.page.Form
@param hotline.console.page.PageContext page
@param Form form
@param Content body
@if(!page.isReadOnly())
  @template.part.form(form, css = "row", body = @`
    @template.part.hidden(form, "post", page.currentPost().map(post -> post.post()).orElse(""))
    @template.part.hidden(form, "officer", page.currentPost().map(post -> post.officer()).orElse(""))
    ${body}
  `)
@endif
