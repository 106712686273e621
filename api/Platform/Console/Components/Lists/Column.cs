using Microsoft.AspNetCore.Components;

namespace Actors.Api.StaffConsole.Components;

/// <summary>Describes a column to the surrounding <see cref="ColumnTable{TRow}"/>, which renders it.</summary>
public sealed class Column<TRow> : ComponentBase
{
    private bool _isShown;

    [Parameter]
    public string? Title { get; set; }

    /// <summary>The CSS class: <c>number</c> if the column holds numbers, or <c>buttons</c> if it holds buttons.</summary>
    [Parameter]
    public string? Class { get; set; }

    /// <summary>The content of the header cell, for a column that has no title.</summary>
    [Parameter]
    public RenderFragment? Header { get; set; }

    [Parameter]
    public RenderFragment<TRow>? ChildContent { get; set; }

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
    private ColumnTable<TRow> Table { get; set; } = null!;

    /// <remarks>Blazor calls this each time the table renders, because <see cref="ChildContent"/> is a delegate.</remarks>
    protected override void OnParametersSet()
    {
        _isShown = _isShown || HasValue is null || Table.IsSortedBy(this) || Table.Rows.Any(HasValue);
        if (_isShown)
        {
            Table.Add(this);
        }
    }
}
