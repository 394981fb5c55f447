<%-- The scope and the condition of a status or an offer. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.Form
@import hotline.console.page.Option
@import hotline.api.view.TermsViews
@param hotline.console.page.PageContext page
@param Form form
!{var categories = Option.of(page.fromCurrentTerms(TermsViews.Terms::categories), each -> each);}
!{var zones = Option.of(page.fromCurrentTerms(TermsViews.Terms::places), each -> each.zone(), each -> each.title().isBlank() ? each.zone() : each.title());}
!{var all = page.text("condition.any-category");}
!{var everywhere = page.text("condition.whole-line");}
<div class="fields">
  @template.part.select(form, "scope-category", page.text("condition.scope-category"), categories, all)
  @template.part.select(form, "scope-zone", page.text("condition.scope-zone"), zones, everywhere)
</div>
<details open="${form.isRedisplayed() && ConditionFields.readCondition(page.request()) != null}">
  <summary>${page.text("condition.first")}</summary>
  <div class="fold stack">
    @for(int i = 1; i <= ConditionFields.RULES_MAX; i++)
      !{int number = i;}
      !{gg.jte.Content rule = @`
        <div class="fields">
          @template.part.select(form, "category" + number, page.text("notice.field.category"), categories, all)
          @template.part.select(form, "zone" + number, page.text("map.sort.zone"), zones, everywhere)
          @template.part.field(form, "floor" + number, page.text("condition.floor"), max = 24)
          @template.part.field(form, "ceiling" + number, page.text("condition.ceiling"), max = 24)
          @template.part.field(form, "times" + number, page.text("condition.times"), max = 32)
        </div>
      `;}
      @if(i == 1)
        ${rule}
      @else
        <details open="${form.isRedisplayed() && ConditionFields.hasRule(page.request(), i)}">
          <summary>${page.text("condition.further", i)}</summary>
          ${rule}
        </details>
      @endif
    @endfor
    @template.part.field(form, "condition", page.text("condition.words"), max = 1000)
  </div>
</details>
