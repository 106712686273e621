namespace Actors.Permits;

/// <summary>The rules for an entered permit that has the number and the holder of a dossier.</summary>
internal static class EnteredCopies
{
    /// <summary>Returns the key that a dossier's entered copy has or would have, or null if it can have none.</summary>
    public static string? FindKey(Dossier dossier) =>
        dossier is { Number: > 0 and { } number, BirthDate: not null } ? ManualPermits.GetKey(number) : null;

    /// <summary>Returns a dossier's permit as an entered one, or null if there is none or it has ended.</summary>
    /// <remarks>
    /// It has no time of issue, because the figures count the dossier. It has no email address, because the applicant
    /// did not give it for reminders. The dossier's key becomes its reference, so that the check still accepts that key.
    /// </remarks>
    public static KeptPermit? Create(StoredDossier stored, DateOnly today)
    {
        var dossier = stored.Record;
        if (
            FindKey(dossier) is not { } key
            || PermitRules.CreatePermit(dossier) is not { } permit
            || permit.Ends < today
        )
        {
            return null;
        }

        var entry = ManualPermits.ToEntry(dossier) with
        {
            Starts = permit.Starts ?? today,
            Ends = permit.Ends ?? PermitTerm.NoEnd,
            Reference = dossier.Key,
            Email = null,
        };
        var record = ManualPermits.ToDossier(key, entry) with { Group = ManualPermits.Group, Fields = dossier.Fields };
        return new KeptPermit(record, stored.WithdrawnAt, stored.Certificate, stored.RevokedCertificates);
    }

    /// <summary>Returns the command that repeats a source's changes in a kept permit, or null if there are none.</summary>
    /// <remarks>A value that the source has not changed, or no longer has, stays as staff have left it.</remarks>
    public static EnterPermit? Follow(Dossier kept, Dossier old, Dossier next)
    {
        var current = ManualPermits.ToEntry(kept);
        var before = ManualPermits.ToEntry(old);
        var after = ManualPermits.ToEntry(next);
        var isNewHolder = PermitHolderRules.IsAnotherPerson(old, next);
        var basis = isNewHolder ? PermitHolderRules.WithoutHolder(current) : current;
        var entry = basis with
        {
            FirstName = ChooseForHolder(basis.FirstName, old.FirstName, next.FirstName) ?? "",
            LastName = ChooseForHolder(basis.LastName, old.LastName, next.LastName) ?? "",
            BirthDate = ChooseForHolder(basis.BirthDate, old.BirthDate, next.BirthDate),
            Purpose = Choose(basis.Purpose, before.Purpose, after.Purpose),
            Siret = Choose(basis.Siret, before.Siret, after.Siret),
        };
        var hasNewTerm = !next.IsIntroduction && next.Starts <= next.Ends && after.GetTerm() != before.GetTerm();
        if (!hasNewTerm && entry == current)
        {
            return null;
        }

        return new(hasNewTerm ? entry.WithTerm(after.GetTerm()) : entry, MayReplace: true)
        {
            CorrectedTerm = hasNewTerm ? before.GetTerm() : null,
            IsNewHolder = isNewHolder,
        };

        T ChooseForHolder<T>(T own, T former, T latest) => isNewHolder ? latest : Choose(own, former, latest);

        static T Choose<T>(T own, T former, T latest) =>
            latest is null || EqualityComparer<T>.Default.Equals(former, latest) ? own : latest;
    }

    /// <summary>Returns whether a permit was made by <see cref="Create"/>, and so was issued as a dossier's.</summary>
    public static bool IsKeptPermit(Dossier permit) =>
        permit.ProcessedAt is null && permit.Group == ManualPermits.Group;

    /// <summary>Returns whether an entered permit already is the kept one, as it is after an interruption.</summary>
    public static bool IsSame(StoredDossier entered, KeptPermit kept) =>
        entered.Record.Reference == kept.Record.Reference
        && entered.Record.BirthDate == kept.Record.BirthDate
        && entered.Record.Ends == kept.Record.Ends
        && entered.WithdrawnAt == kept.WithdrawnAt
        && (kept.Certificate is null || entered.Certificate?.Id == kept.Certificate.Id);

    /// <summary>Returns whether a new version refuses a dossier, or changes whether it is accepted.</summary>
    /// <remarks>Only a change counts, so that staff can reinstate a copy against the dossier.</remarks>
    public static bool IsNewDecision(Dossier? old, Dossier next) =>
        old?.State != next.State
        && (
            next.State is DossierState.Refused
            || old?.State is DossierState.Closed
            || (old is not null && next.State is DossierState.Closed)
        );
}
