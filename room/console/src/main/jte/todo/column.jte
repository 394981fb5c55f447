<%-- The list beside every page: the items that only the browser knows of, and those that the node has computed. --%>
@import gg.jte.Content
@import hotline.api.view.MessageKind
@import java.util.List
@param hotline.console.page.PageContext page
@param Content list
!{Content calls = @`@for(var party : page.otherParties())@template.message.call(page, party.party(), ring = false)@endfor`;}
<section class="todo" id="todo" aria-labelledby="td" tabindex="0">
  <h2 class="hide" id="td">${page.text("todo.heading")}</h2>
  <div role="alert">
    @for(var kind : List.of(MessageKind.STOP, MessageKind.DISTRESS))
      @template.todo.local("unsent-" + kind, "p1", page.text("todo.unsent", page.word("message.kind", kind)), body = @`
        ${calls}
        <button class="btn big" type="button" data-called>${page.text("todo.called")}</button>
      `)
    @endfor
    @template.todo.local("node-gone", "p2", page.text("todo.node-gone"), body = @`<p id="node-gone-why"></p>${calls}`)
  </div>
  ${list}
  !{Content dismiss = @`<button class="btn big" type="button" data-call-action="dismiss">${page.text("call.dismiss")}</button>`;}
  <div role="alert">
    @template.todo.local("call-problem", "p2", page.text("call.problem"), body = @`
      <p id="call-problem-why"></p>
      @for(var party : page.otherParties())@template.call.telephone(page, party.party())@endfor
      ${dismiss}
    `)
  </div>
  !{var others = page.otherParties();}
  !{var choiceTitle = others.size() == 1
      ? page.text("call.ring", hotline.console.page.Format.party(others.getFirst().party())) : page.text("call.choice");}
  @template.todo.local("call-choice", "p3", choiceTitle, body = @`
    <div class="whole row" id="call-parties" data-live>
      @for(var party : others)@template.call.choice(page, party.party())@endfor
    </div>
    ${dismiss}
  `)
  @template.todo.local("may-sleep", "p3", page.text("todo.may-sleep"), body = @`
    <p>${page.text("todo.may-sleep.why")}</p>
    <button class="btn big" type="button" data-sleep-off>${page.text("todo.may-sleep.done")}</button>
  `)
  @template.todo.local("renewed", "p3", page.text("todo.renewed"), body = @`<p>${page.text("todo.renewed.why")}</p>`)
  <noscript>
    @template.todo.local("no-scripts", "p2", page.text("todo.sound-off"),
        body = @`<p>${page.text("todo.no-scripts")}</p>`)
  </noscript>
</section>
<%-- These stand below the list, so that they are always in view and cover no card. ready-answers.js fills the first. --%>
<div id="ready-answers"></div>
<div class="item local p3" id="sound-off">
  <h3>${page.text("todo.sound-off")}</h3>
  <p>${page.text("todo.sound-off.why")}</p>
  <button class="btn go big" type="button" data-sound-test>${page.text("todo.sound-on")}</button>
</div>
