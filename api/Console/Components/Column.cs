using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.QuickGrid;
using Microsoft.AspNetCore.Components.Rendering;

namespace Actors.Api.StaffConsole.Components;

/// <summary>A column of a DataTable. Give it the CSS class <c>number</c> or <c>buttons</c> for such content.</summary>
public sealed class Column<TRow> : TemplateColumn<TRow>
{
    /// <summary>The <see cref="ListQuery.Sort"/> of this column; null if the list cannot be sorted by it.</summary>
    [Parameter]
    public string? Sort { get; set; }

    protected override bool IsSortableByDefault() => Sort is not null;

    /// <summary>Renders a cell with its column title, which narrow screens show when rows become cards.</summary>
    protected override void CellContent(RenderTreeBuilder builder, TRow item)
    {
        builder.OpenElement(0, "div");
        builder.AddAttribute(1, "data-title", Title);
        builder.OpenElement(2, "div");
        builder.AddContent(3, ChildContent(item));
        builder.CloseElement();
        builder.CloseElement();
    }
}
