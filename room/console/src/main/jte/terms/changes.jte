@import hotline.api.input.FamiliarNotation
@import hotline.console.page.WordDiff
@import hotline.api.view.TermsViews
@import java.util.List
@param hotline.console.page.PageContext page
@param List<TermsViews.ClauseChange> changes
<p class="headline">${page.text("terms.changes", changes.size())}</p>
@for(var change : changes)
  !{var before = change.before() == null ? null : FamiliarNotation.of(change.before());}
  !{var after = change.after() == null ? null : FamiliarNotation.of(change.after());}
  !{var diff = WordDiff.of(page.localise(before).toPlainText(), page.localise(after).toPlainText());}
  <article class="motion">
    <h3>${page.localise(hotline.console.terms.AgreementText.withoutJargon(change.what()))}</h3>
    <dl class="facts">
      <dt>${page.text("terms.before")}</dt>
      <dd dir="auto">${change.before() == null ? page.text("page.none") : diff.before()}</dd>
      <dt>${page.text("terms.after")}</dt>
      <dd dir="auto">${change.after() == null ? page.text("terms.removed") : diff.after()}</dd>
    </dl>
  </article>
@else
  <p>${page.text("terms.same-words")}</p>
@endfor
