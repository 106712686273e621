namespace Actors.Permits;

/// <summary>Names departments in pages, emails and workbooks.</summary>
public static class DepartmentNames
{
    /// <summary>Returns a department's label or, if the source gives none, its ID.</summary>
    public static string GetLabel(this DossierGroup group, Language language) =>
        group switch
        {
            _ when group == ManualPermits.Group => language.L("Entered or imported permits"),
            _ when group == MonthlyReport.AllDepartments => language.L("All departments"),
            { Label.Length: > 0 } => group.Label,
            { Id.Length: > 0 } => group.Id,
            _ => language.L("No department"),
        };
}
