<%-- The scope and the condition of a status or an offer. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.Form
@import hotline.console.page.Option
@import hotline.api.view.TermsViews
@param hotline.console.page.PageContext page
@param Form form
@param boolean unfolded
!{var categories = Option.of(page.fromCurrentTerms(TermsViews.Terms::categories), each -> each);}
!{var zones = Option.of(page.fromCurrentTerms(TermsViews.Terms::zones), each -> each.zone(), each -> each.title().isBlank() ? each.zone() : each.title());}
!{var all = page.text("condition.any-category");}
!{var everywhere = page.text("condition.whole-line");}
<div class="fields">
  @template.part.select(form, "scope-category", page.text("condition.scope-category"), categories, all)
  @template.part.select(form, "scope-zone", page.text("condition.scope-zone"), zones, everywhere)
</div>
@for(int i = 1; i <= ConditionFields.RULES_MAX; i++)
  <details open="${(unfolded && i == 1) || (form.isRedisplayed() && ConditionFields.hasRule(page.request(), i))}">
    <summary>${i == 1 ? page.text("condition.first") : page.text("condition.further", i)}</summary>
    <div class="fields fold">
      @template.part.select(form, "category" + i, page.text("notice.field.category"), categories, all)
      @template.part.select(form, "zone" + i, page.text("map.sort.zone"), zones, everywhere)
      @template.part.field(form, "floor" + i, page.text("condition.floor"), max = 24)
      @template.part.field(form, "ceiling" + i, page.text("condition.ceiling"), max = 24)
      @template.part.field(form, "times" + i, page.text("condition.times"), max = 32)
    </div>
  </details>
@endfor
@template.part.field(form, "condition", page.text("condition.words"), max = 1000)
