namespace Actors.Permits;

/// <summary>Decides whether new values correct a permit's holder, or name another person.</summary>
/// <remarks>Names and addresses are compared as for tickets. A permit can also have a date of birth.</remarks>
public static class PermitHolderRules
{
    /// <summary>Returns whether the holder is new, unless the user says that the person is the same.</summary>
    public static bool IsAnotherPerson(PermitEntry current, PermitEntry next) =>
        HolderChangeRules.Classify(ToOwner(current), ToOwner(next)) switch
        {
            HolderChange.None => false,
            HolderChange.LikelyCorrection => HaveOtherBirthDates(current, next),
            _ => true,
        };

    /// <summary>Decides for a dossier source, which cannot be asked.</summary>
    /// <remarks>
    /// The name alone does not count, because choosing other fields changes it in every dossier. Nor does the address,
    /// which is often the employer's.
    /// </remarks>
    internal static bool IsAnotherPerson(Dossier current, Dossier next)
    {
        var before = ManualPermits.ToEntry(current) with { Email = null };
        var after = ManualPermits.ToEntry(next) with { Email = null };
        return HaveOtherBirthDates(before, after) && IsAnotherPerson(before, after);
    }

    /// <summary>Returns whether the applicant is not the holder. For a foreign worker, the employer applies.</summary>
    internal static bool HasOtherApplicant(Dossier dossier) =>
        !ManualPermits.IsKey(dossier.Key) && dossier.Nationality is not null;

    /// <summary>Returns the values that describe the permit, without those that may describe its holder.</summary>
    internal static PermitEntry WithoutHolder(PermitEntry entry) =>
        new("", "", BirthDate: null, entry.Starts, entry.Ends, entry.Purpose, entry.Siret, entry.Reference)
        {
            Kind = entry.Kind,
        };

    private static bool HaveOtherBirthDates(PermitEntry one, PermitEntry other) =>
        one.BirthDate is not null && other.BirthDate is not null && one.BirthDate != other.BirthDate;

    private static TicketOwner ToOwner(PermitEntry entry) =>
        new($"{entry.FirstName} {entry.LastName}".Trim(), entry.Email ?? "");
}
