namespace Actors.Permits;

/// <summary>Derives the columns by which dossiers and alerts are found, for a write and for a rebuild alike.</summary>
internal static class DossierColumns
{
    private const int MaxSearchedLength = 60;

    /// <summary>Returns <c>permit_case.name_key</c>, or null for a permit that staff entered.</summary>
    public static string? GetNameKey(Dossier dossier)
    {
        if (ManualPermits.IsKey(dossier.Key))
        {
            return null;
        }

        string[] parts = [dossier.LastName ?? "", dossier.FirstName ?? "", $"{dossier.Number}"];
        return string.Join(' ', parts.Select(part => ColumnText.Truncate(NameKey.From(part), MaxSearchedLength)));
    }

    /// <summary>Returns <c>permit_case.faults</c>.</summary>
    public static byte[]? GetFaults(Dossier dossier) =>
        DossierCorrections.List(dossier) is { IsEmpty: false } faults ? DossierCodec.Encode(faults) : null;

    /// <summary>Returns <c>permit_alert.instructors</c>. A sample has none, so it causes no email.</summary>
    public static string GetInstructors(Dossier dossier)
    {
        if (SampleIds.IsSample(dossier.Group.Id))
        {
            return "";
        }

        var addresses = dossier.Instructors.Where(MailAddresses.IsValid).Select(MailAddresses.GetKey);
        return $" {string.Join(' ', addresses)} ";
    }
}
