namespace Actors.Api.StaffConsole.Permits;

/// <summary>The filter by department of the lists to which a figure can link.</summary>
/// <remarks>
/// A link can name a department whose dossiers are all gone. Its list must be empty, and not that of all departments.
/// </remarks>
internal static class DepartmentFilters
{
    public static AddressFilter<string> Department(this AddressFilters filters) =>
        filters.Choice("group", id => !id.Any(char.IsControl));

    /// <summary>Returns the filter's options, which always include the chosen department.</summary>
    public static IEnumerable<DossierGroup> Including(this DossierGroup[] departments, string chosenId) =>
        departments.Append(new(chosenId, Label: "")).Where(group => group.Id != "").DistinctBy(group => group.Id);
}
