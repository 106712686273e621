using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.QuickGrid;
using Microsoft.AspNetCore.Components.Rendering;

namespace Actors.Api.StaffConsole.Components;

/// <summary>
/// A column of a DataTable. Set its CSS class to <c>number</c> if it holds numbers, or to <c>buttons</c> if it holds
/// buttons.
/// </summary>
public sealed class Column<TRow> : TemplateColumn<TRow>
{
    private bool _isShown;

    /// <summary>
    /// The value of <see cref="ListQuery.Sort"/> that sorts by this column, or null if the column is not sortable.
    /// </summary>
    [Parameter]
    public string? Sort { get; set; }

    /// <summary>
    /// If set, the column is hidden until the table shows a row that has a value. It then stays, so that the table does
    /// not change its shape with each search.
    /// </summary>
    [Parameter]
    public Func<TRow, bool>? HasValue { get; set; }

    [CascadingParameter]
    private DataTable<TRow> Table { get; set; } = null!;

    /// <summary>Gives the grid the order that the table has restored.</summary>
    protected override void OnInitialized()
    {
        if (Sort is not null && Sort == Table.Query.Sort)
        {
            IsDefaultSortColumn = true;
            InitialSortDirection = Table.Query.Descending ? SortDirection.Descending : SortDirection.Ascending;
            _isShown = true;
        }
    }

    protected override bool IsSortableByDefault() => Sort is not null;

    /// <summary>A column joins its grid by rendering.</summary>
    protected override void BuildRenderTree(RenderTreeBuilder __builder)
    {
        _isShown = _isShown || HasValue is null || Table.VisibleRows.Any(HasValue);
        if (_isShown)
        {
            base.BuildRenderTree(__builder);
        }
    }

    /// <summary>
    /// Renders a cell with the column title in its <c>data-title</c> attribute. Narrow screens show each row as a card,
    /// and use that attribute to label the value.
    /// </summary>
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
