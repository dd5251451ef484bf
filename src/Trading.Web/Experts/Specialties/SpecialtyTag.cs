using Microsoft.AspNetCore.Razor.TagHelpers;

namespace Trading.Web.Experts.Specialties;

/// <summary>Renders a specialty's name, if it is known, and its code: <c>&lt;specialty code="A080101" /&gt;</c>.</summary>
[HtmlTargetElement("specialty", TagStructure = TagStructure.WithoutEndTag)]
public sealed class SpecialtyTag(IServiceProvider services) : TagHelper
{
    public required string Code { get; set; }

    public override void Process(TagHelperContext context, TagHelperOutput output)
    {
        output.TagName = "span";
        output.TagMode = TagMode.StartTagAndEndTag;
        output.Attributes.SetAttribute("class", "specialty");
        if (services.GetRequiredService<SpecialtyNames>().Of(Code) is { } name)
        {
            output.Content.AppendHtml("<span lang=\"zh\">").Append(name).AppendHtml("</span> ");
        }

        output.Content.AppendHtml("<span class=\"code\">").Append(Code).AppendHtml("</span>");
    }
}
