<%-- The settings that complete the sorties of a flight plan or GPX file. --%>
@import hotline.api.input.SortieSetting
@import hotline.api.query.ImportApi
@import hotline.console.notice.ImportPage
@import hotline.console.page.Form
@import hotline.console.page.Option
@param hotline.console.page.PageContext page
@param Form form
@param ImportApi.ImportReview review
!{var settings = ImportPage.settingsWithoutQuestion(review);}
@if(!settings.isEmpty())
  @template.part.fold(form, page.text("filed.settings"), body = @`
    @template.imports.place(page, form, review)
    @for(var setting : settings)
      !{var name = "map-" + setting.name();}
      !{var label = page.localise(SortieSetting.describe(setting.name()));}
      @if(name.equals("map-category-default"))
        @template.part.select(form.withFields(name), name, label, Option.of(review.categories(), each -> each),
            preset = setting.value())
      @else
        @template.part.field(form.withFields(name), name, label, max = SortieSetting.VALUE_LENGTH_MAX, preset = setting.value())
        @template.imports.remember(page, setting.name())
      @endif
    @endfor
    @template.part.button(form, "do", "map", page.text("import.apply"))
  `)
@endif
