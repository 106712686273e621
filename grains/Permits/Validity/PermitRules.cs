namespace Actors.Permits;

/// <summary>Creates the permit of an accepted dossier, and checks whether a permit is valid.</summary>
public static class PermitRules
{
    /// <summary>
    /// Returns the dossier's permit. Returns null unless the dossier is accepted and has a number, a birth date or
    /// check code, and valid permit dates.
    /// </summary>
    internal static Permit? CreatePermit(Dossier dossier)
    {
        if (
            dossier is not { State: DossierState.Closed, IsPermitMoved: false, Number: { } number }
            || dossier is { BirthDate: null, CheckCode: null }
        )
        {
            return null;
        }

        var starts = dossier.IsIntroduction ? null : dossier.Starts;
        var ends = dossier.IsIntroduction ? null : dossier.Ends;
        var hasValidDates = dossier.IsIntroduction || starts <= ends;
        if (!hasValidDates)
        {
            return null;
        }

        var birthDate = dossier.NeedsCheckCode ? null : dossier.BirthDate;
        return new Permit(
            number,
            dossier.Key,
            birthDate,
            dossier.IsIntroduction,
            starts,
            ends,
            dossier.Siret,
            Show(dossier.FirstName ?? ""),
            Show(dossier.LastName ?? ""),
            dossier.Fields,
            CheckCode: dossier.CheckCode
        )
        {
            EarlierTerms = dossier.EarlierTerms,
            Merged = dossier.Merged,
        };

        // A birth date can be guessed. A check code cannot, and leaves only the name to identify the holder.
        string Show(string name) => birthDate is null ? name : MaskName(name);
    }

    /// <summary>
    /// Returns whether the permit is valid on a day. An introduction permit (for a worker recruited outside France) has
    /// no dates and is valid until it is withdrawn.
    /// </summary>
    public static bool IsValidOn(this Permit permit, DateOnly day) => !permit.IsWithdrawn && permit.Covers(day);

    /// <summary>Returns whether a day is within one of the permit's terms, even if the permit is withdrawn.</summary>
    public static bool Covers(this Permit permit, DateOnly day) =>
        permit.IsIntroduction || permit.ListTerms().Any(term => term.Covers(day));

    /// <summary>Returns whether the permit is not valid on a day, but will be: before or between its terms.</summary>
    public static bool IsUpcomingOn(this Permit permit, DateOnly day) =>
        !permit.IsWithdrawn && !permit.Covers(day) && permit.Starts > day;

    /// <summary>Chooses the permit that answers a public check, or null if the secret matches none.</summary>
    /// <param name="permits">The permits that have the requested number, highest key first.</param>
    /// <remarks>
    /// A source can reuse the number of a manual permit. If the birth date is also the same, both describe one permit,
    /// so withdrawing either must end it.
    /// </remarks>
    public static Permit? Choose(IEnumerable<Permit> permits, PermitSecret secret, DateOnly day) =>
        permits
            .DistinctBy(permit => ManualPermits.IsKey(permit.Key))
            .Select(secret.Open)
            .OfType<Permit>()
            .MaxBy(permit => (permit.IsWithdrawn, permit.IsValidOn(day), permit.IsUpcomingOn(day)));

    /// <summary>
    /// Replaces each character with an asterisk, except the second character and spaces. <c>Jean Paul</c> becomes
    /// <c>*e** ****</c>.
    /// </summary>
    internal static string MaskName(string name)
    {
        var masked = new StringBuilder(name.Length);
        var index = 0;
        foreach (var rune in name.EnumerateRunes())
        {
            masked.Append(index == 1 || rune.Value == ' ' ? rune.ToString() : "*");
            index++;
        }

        return masked.ToString();
    }
}
