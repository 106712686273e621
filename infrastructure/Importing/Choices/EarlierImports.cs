namespace Actors.Importing;

/// <summary>The imports from which a new file can take its choices, newest first.</summary>
/// <param name="own">The imports into the same list.</param>
/// <param name="elsewhere">The imports into other campaigns.</param>
public sealed class EarlierImports(IReadOnlyList<RememberedImport> own, IReadOnlyList<RememberedImport> elsewhere)
{
    public bool HasLayoutOf(ImportTable table) => own.Concat(elsewhere).Any(import => import.HasLayoutOf(table));

    /// <summary>Returns the table with the choices of the most similar file, or null if none changes it.</summary>
    public RecalledTable? Recall(ImportTable table)
    {
        if (own.FirstOrDefault(import => import.HasLayoutOf(table)) is { } same)
        {
            return Apply(same, isFromOtherCampaign: false);
        }

        // Without headers, files have only their number of columns in common.
        if (table.HeaderLine == 0)
        {
            return null;
        }

        var foreign = elsewhere.FirstOrDefault(import => import.HasLayoutOf(table))?.ForOtherCampaign(table);
        return Apply(own is [var latest, ..] ? latest : null, isFromOtherCampaign: false)
            ?? Apply(foreign, isFromOtherCampaign: true);

        RecalledTable? Apply(RememberedImport? import, bool isFromOtherCampaign) =>
            import?.ApplyTo(table) is { } changed
                ? new RecalledTable(changed, isFromOtherCampaign, import.LeftOut is { IsIncomplete: true })
                : null;
    }
}

public sealed record RecalledTable(ImportTable Table, bool IsFromOtherCampaign, bool LacksLeftOutValues);
