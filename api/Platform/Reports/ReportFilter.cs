namespace Actors.Api.Reports;

/// <summary>A row of a table to which the report can be narrowed.</summary>
internal sealed record ReportFilter(IModuleReport Module, ReportBreakdown Breakdown, string Key, string Name)
{
    /// <summary>How the API and the page's address name the filter.</summary>
    public string Value => $"{Breakdown.Name}:{Key}";
}
