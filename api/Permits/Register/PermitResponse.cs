namespace Actors.Api.Permits;

/// <summary>A permit as staff see it.</summary>
/// <param name="Id">The permit's ID, which is also that of its dossier.</param>
/// <param name="Starts">The first day of today's term, or else of the next or last one. Null without dates.</param>
/// <param name="Ends">The last day of that term, or null if it has no end or the permit has no dates.</param>
/// <param name="Terms">All terms, oldest first. The permit is not valid between them.</param>
/// <param name="Merged">The permits that were issued separately and became its terms, or none.</param>
/// <param name="Fields">The other values that the public check shows, with their French labels.</param>
/// <param name="Details">The values of the office's own details, by ID.</param>
/// <param name="IsManual">Whether staff entered or imported the permit, and can therefore correct it.</param>
/// <param name="IsSample">Whether it is sample data, which fails the public check whatever its status.</param>
/// <param name="IsCertificateStale">Whether the latest change has yet to reach the permit's signed QR code.</param>
/// <param name="CheckCode">What the public check accepts instead of a date of birth, or null.</param>
/// <param name="CheckUrl">A link that runs the public check. It contains all that the check asks for.</param>
internal sealed record PermitResponse(
    string Id,
    long Number,
    string FirstName,
    string LastName,
    DateOnly? BirthDate,
    DateOnly? Starts,
    DateOnly? Ends,
    IReadOnlyList<TermDates> Terms,
    IReadOnlyList<MergedPermit> Merged,
    string? Purpose,
    string? Siret,
    string? Reference,
    IReadOnlyList<DossierField> Fields,
    IReadOnlyDictionary<string, string> Details,
    PermitStatus Status,
    DateTimeOffset? WithdrawnAt,
    bool IsManual,
    bool IsSample,
    bool IsCertificateStale,
    string? CheckCode,
    string CheckUrl
)
{
    /// <summary>The ID of the permit's kind, or null.</summary>
    public string? Kind { get; init; }

    /// <summary>The name of that kind, or null.</summary>
    public string? KindName { get; init; }

    /// <summary>The holder's email address, if staff entered or imported one.</summary>
    public string? Email { get; init; }

    /// <summary>The code of the language of the holder's sheet and reminders, or null for the default.</summary>
    public string? Locale { get; init; }

    /// <summary>The email that announces the end of the last term, or null if none is planned or was sent.</summary>
    public ExpiryReminder? Reminder { get; init; }

    /// <summary>Whether the check needs the code: there is no date of birth, or an ended sheet has it.</summary>
    public bool NeedsCheckCode { get; init; }

    /// <summary>Whether the dossier is overdue for a read, so that the status is only the last known one.</summary>
    public bool MayBeOutdated { get; init; }

    /// <summary>When the dossier was last known to be current, or null if the status depends on no source.</summary>
    public DateTimeOffset? DataUntil { get; init; }

    public static PermitResponse From(
        RegisteredPermit permit,
        Confirmation? confirmation,
        DateOnly today,
        string baseUrl,
        ImmutableArray<PermitKind> kinds
    )
    {
        var record = permit.Record;
        var entry = ManualPermits.ToEntry(record);
        var terms = record.ListTerms();
        var current = terms.FindCurrent(today);
        var isManual = ManualPermits.IsKey(record.Key);
        var kind = kinds.Find(record.GetKindId());
        var secret = record is { BirthDate: { } born, NeedsCheckCode: false } ? $"{born:O}" : record.CheckCode;
        return new(
            record.Key,
            permit.Number,
            entry.FirstName,
            entry.LastName,
            entry.BirthDate,
            current?.Starts ?? record.Starts,
            PermitTerm.HideNoEnd(current?.Ends ?? record.Ends),
            [.. terms.Select(TermDates.From)],
            record.Merged,
            isManual ? entry.Purpose : null,
            entry.Siret,
            entry.Reference,
            isManual ? ManualPermits.ListKeptFields(record) : record.Fields,
            (record.Details?.Items ?? []).ToDictionary(item => item.Id, item => item.Value, StringComparer.Ordinal),
            permit.GetStatus(today),
            permit.WithdrawnAt,
            isManual,
            ManualPermits.IsSampleKey(record.Key),
            permit.Certificate is { IsStale: true },
            record.CheckCode,
            $"{baseUrl.TrimEnd('/')}/permit#{permit.Number:D6}/{secret}"
        )
        {
            Kind = kind?.Id ?? record.Kind,
            KindName = kind?.Name ?? record.Kind,
            Email = isManual ? entry.Email : null,
            Locale = entry.Locale,
            NeedsCheckCode = record.BirthDate is null || record.NeedsCheckCode,
            MayBeOutdated = confirmation is { IsOverdue: true },
            DataUntil = confirmation?.AsOf,
        };
    }

    public ImmutableArray<PermitTerm> ListTerms() => [.. Terms.Select(term => term.ToTerm())];

    /// <summary>Returns the last day of the last term, which can be <see cref="PermitTerm.NoEnd"/>.</summary>
    public DateOnly? GetLastDay() => ListTerms() is [.., var last] ? last.Ends : Ends;

    /// <summary>Returns the last day of the current term, or of the renewals that follow it without a gap.</summary>
    public DateOnly? GetEndOfValidity() => Ends is null ? GetLastDay() : ListTerms().FindRenewedEnd(Ends) ?? Ends;

    public string GetHolderName() => $"{FirstName} {LastName}".Trim();

    public bool NamesAnotherPerson(PermitEntry next) =>
        PermitHolderRules.IsAnotherPerson(
            next with
            {
                FirstName = FirstName,
                LastName = LastName,
                BirthDate = BirthDate,
                Email = Email,
            },
            next
        );

    /// <summary>Returns the labelled values that both staff and the holder see.</summary>
    public IEnumerable<DossierField> ListFacts(Language language, bool includesDates = true)
    {
        var lastDay = GetEndOfValidity();
        var next = ListTerms().FirstOrDefault(term => term.Starts > lastDay);
        DossierField[] dates =
        [
            new(language.L("First day of the permit"), Starts is { } starts ? language.FormatDate(starts) : ""),
            new(language.L("Last day of the permit"), language.FormatLastDay(lastDay)),
            new(language.L("Next term"), next is null ? "" : language.FormatTerm(next)),
        ];
        DossierField[] facts =
        [
            new(language.L("Permit holder"), GetHolderName()),
            new(language.L("Permit number"), $"{Number:D6}"),
            new(language.L("Date of birth"), BirthDate is { } born ? language.FormatDate(born) : ""),
            new(language.P("permit", "Check code"), NeedsCheckCode ? $"{CheckCode}" : ""),
            new(language.L("Kind of permit"), KindName == DossierKind.Default.Name ? "" : KindName ?? ""),
            .. includesDates ? dates : [],
            new(language.L("Purpose of the permit"), Purpose ?? ""),
            new(language.L("SIRET number"), Siret ?? ""),
        ];
        return facts.Where(fact => fact.Value.Length > 0);
    }
}
