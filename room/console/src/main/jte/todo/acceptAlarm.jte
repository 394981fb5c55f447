<%-- Acknowledges an alarm message: heard, not agreed. Its id stays valid if it joins a flood. --%>
@import hotline.api.request.Right
@import hotline.console.page.Form
@param hotline.console.page.PageContext page
@param hotline.api.query.TodoItem item
@if(page.may(Right.URGENT))
  !{var form = Form.forAction(page, "/act/todo/accept").withFields("item", "post", "officer");}
  @template.part.form(form, css = "accept", body = @`
    @template.message.post(form)
    @template.part.hidden(form, "item", item.id())
    <button class="btn go big">${page.text("todo.accept")} <kbd>F2</kbd></button>
  `)
@endif
