<%-- Who is signed in, with the link to sign in and the button to sign out. --%>
@import hotline.api.auth.SignIn
@import hotline.api.auth.Visitor
@import hotline.api.request.Right
@import hotline.console.page.Form
@import hotline.console.page.Format
@import java.util.stream.Stream
@param hotline.console.page.PageContext page
@param String buttonCss = null
!{var visitor = page.visitor();}
@if(visitor.way() == Visitor.Way.ANYBODY)
  <span>${page.text("frame.anybody", Format.party(page.line().party()))}</span>
@else
  @if(visitor.way() == Visitor.Way.LINK)
    <span>${page.text("frame.link")}</span> <a href="/sign-in">${page.text("frame.sign-in")}</a>
  @else
    <span>${Format.userText(visitor.officer())}, ${page.word("role", visitor.role())}</span>
    @if(Stream.of(Right.values()).anyMatch(visitor::hasLost))
      <a class="strong warn" href="/sign-in">${page.text(visitor.signIn().state() == SignIn.State.EXPIRED ? "frame.lapsed" : "frame.idle")}</a>
    @endif
  @endif
  @template.part.form(Form.forAction(page, "/sign-out"), css = "sign-out",
      body = @`<button class="${buttonCss}">${page.text("frame.sign-out")}</button>`)
@endif
