namespace Actors.Tallying.Reports;

/// <summary>Lists a few names in a warning.</summary>
public static class NameList
{
    private const int MaxNames = 5;

    public static string Join(IEnumerable<string> names)
    {
        var listed = names.Distinct(StringComparer.Ordinal).Take(MaxNames + 1).ToList();
        return string.Join(", ", listed.Count > MaxNames ? [.. listed[..MaxNames], "…"] : listed);
    }
}
