namespace Actors.Permits;

/// <summary>A dossier as it is stored.</summary>
/// <param name="Version">Starts at 1 and increases with each write.</param>
/// <param name="NextLook">
/// When the dossier's alerts must next be re-evaluated, or null if no evaluation is scheduled.
/// </param>
/// <param name="Alerts">The alerts, at most one per code, ordered by code.</param>
internal sealed record StoredDossier(
    Dossier Record,
    long Version,
    DateTimeOffset SavedAt,
    DateTimeOffset? NextLook,
    DossierCertificate? Certificate,
    ImmutableArray<PermitAlert> Alerts,
    Permit? Permit
)
{
    private const int MaxImportSteps = 5;
    private const int MaxFormerImports = 20;
    private const int MaxFormerBirthDates = 1_000;

    /// <summary>When staff withdrew the permit, or null.</summary>
    public DateTimeOffset? WithdrawnAt { get; init; }

    /// <summary>Whether the withdrawal only follows the dossier of which this entered permit is a copy.</summary>
    public bool IsWithdrawnByDossier { get; init; }

    /// <summary>The imports that can be undone in turn, oldest first. Other decisions close them.</summary>
    public ImmutableArray<PermitImportStep> Imports { get; init; } = [];

    /// <summary>What the imports last read for the permit, or null if its values are of unknown origin.</summary>
    public PermitBaseline? Baseline { get; init; }

    /// <summary>The imports whose change can no longer be undone, so that their undo can name this permit.</summary>
    public ImmutableArray<Guid> FormerImports { get; init; } = [];

    /// <summary>The certificates of merged permits. They change and end with <see cref="Certificate"/>.</summary>
    public ImmutableArray<DossierCertificate> MergedCertificates { get; init; } = [];

    /// <summary>The certificates that the last withdrawal revoked. Their data is erased with the holder's.</summary>
    public ImmutableArray<DossierCertificate> RevokedCertificates { get; init; } = [];

    /// <summary>How often staff have replaced a lost sheet.</summary>
    public int ReplacedSheets { get; init; }

    /// <summary>How often the permit has got a new holder.</summary>
    public int Transfers { get; init; }

    /// <summary>When the permit last got a new holder, or null if it never did.</summary>
    public DateTimeOffset? TransferredAt { get; init; }

    /// <summary>The dates in the links of former holders and on lost sheets. They never pass the check.</summary>
    public ImmutableArray<DateOnly> FormerBirthDates { get; init; } = [];

    /// <summary>
    /// When each of the last terms was added, in the order of the terms. The first term is no renewal.
    /// </summary>
    public ImmutableArray<DateTimeOffset> RenewedAt { get; init; } = [];

    /// <summary>Returns the dossier with new data. It keeps the alerts and the withdrawal of the old one.</summary>
    public static StoredDossier From(StoredDossier? old, Dossier record, DateTimeOffset savedAt)
    {
        var stored = old ?? new(record, Version: 0, savedAt, NextLook: null, Certificate: null, [], Permit: null);
        var isPublic = !ManualPermits.IsSampleKey(record.Key);
        return stored with
        {
            Record = record,
            SavedAt = savedAt,
            RenewedAt = old is null ? [.. record.EarlierTerms.Select(_ => savedAt)] : old.DateRenewals(record, savedAt),
            NextLook = null,
            Certificate = stored.Certificate is { } certificate ? certificate with { IsStale = true } : null,
            Permit =
                isPublic && PermitRules.CreatePermit(record) is { } permit
                    ? permit with
                    {
                        IsWithdrawn = stored.WithdrawnAt is not null,
                    }
                    : null,
        };
    }

    /// <summary>Returns the times of the renewals that still have a term. A restore can take terms away.</summary>
    public IEnumerable<DateTimeOffset> ListRenewals() => RenewedAt.Take(Record.EarlierTerms.Length);

    /// <summary>Returns the basis for a new holder's values: without the former holder's codes and alerts.</summary>
    public StoredDossier EndHolder(DateTimeOffset now) =>
        WithCertificate(certificate: null) with
        {
            Record = Record with { CheckCode = null, Merged = [], Fields = [] },
            Alerts = [],
            Baseline = null,
            Transfers = Transfers + 1,
            TransferredAt = now,
            RevokedCertificates = [],
            FormerBirthDates = RetireBirthDate(),
        };

    /// <summary>Returns the dossier without its source.</summary>
    /// <param name="isPermitMoved">Whether an entered permit has taken over the permit and its certificates.</param>
    /// <param name="confirmedUntil">See <see cref="Dossier.ConfirmedUntil"/>.</param>
    public StoredDossier Detach(bool isPermitMoved, DateTimeOffset? confirmedUntil = null)
    {
        var record = Record with
        {
            Origin = null,
            IsDetached = true,
            IsPermitMoved = isPermitMoved,
            ConfirmedUntil = confirmedUntil,
        };
        return isPermitMoved
            ? this with
            {
                Record = record,
                Permit = null,
                Certificate = null,
                RevokedCertificates = [],
            }
            : this with
            {
                Record = record,
            };
    }

    /// <summary>Gives the permit a new check code, which is then the only secret that passes the check.</summary>
    /// <remarks>It closes the imports, because an undo could bring back the birth date of an earlier sheet.</remarks>
    public StoredDossier WithNewSheet(DateTimeOffset now)
    {
        var record = Record with
        {
            CheckCode = PermitSecret.CreateCode(),
            NeedsCheckCode = Record.BirthDate is not null,
            Merged = [.. Record.Merged.Select(merged => merged with { CheckCode = null })],
        };
        return From(CloseImports(), record, now) with
        {
            ReplacedSheets = ReplacedSheets + 1,
            FormerBirthDates = RetireBirthDate(),
        };
    }

    /// <summary>Returns the certificates that are in use: the permit's own, and those of merged permits.</summary>
    public ImmutableArray<DossierCertificate> ListCertificates() =>
        Certificate is null ? MergedCertificates : MergedCertificates.Add(Certificate);

    public StoredDossier WithCertificate(DossierCertificate? certificate) =>
        this with
        {
            Certificate = certificate,
            MergedCertificates = certificate?.Id == Certificate?.Id ? MergedCertificates : [],
        };

    /// <summary>Records the import that supplied the current values. Null stands for a change by hand.</summary>
    public StoredDossier WithImport(Guid? importId, int size, Dossier? replaced, bool isRenewal = false)
    {
        if (importId is not { } id)
        {
            var hasSameTerms = replaced is not null && replaced.ListTerms().SequenceEqual(Record.ListTerms());
            return hasSameTerms && Imports is [.., { IsRenewal: true }] ? KeepLatestRenewals() : CloseImports();
        }

        if (Imports is [.., var last] && last.ImportId == id)
        {
            return this;
        }

        var step = new PermitImportStep(id, SavedAt, replaced is null ? null : ManualPermits.ToEntry(replaced), size)
        {
            EarlierTerms = replaced?.EarlierTerms ?? [],
            Baseline = isRenewal ? null : Baseline,
            AddedCheckCode = replaced is { CheckCode: null } && Record.CheckCode is not null,
            IsRenewal = isRenewal,
        };
        return (this with { Imports = Imports.Add(step) }).KeepLastImports(MaxImportSteps);
    }

    /// <summary>Keeps every undo from changing the permit. Returns the same instance if none could.</summary>
    public StoredDossier CloseImports() => Imports.IsEmpty ? this : KeepLastImports(0);

    /// <summary>
    /// Returns whether an import has supplied the current values, and no later one has confirmed them.
    /// </summary>
    public bool CanUndo(Guid importId) => Imports is [.., { ConfirmedBy: null } last] && last.ImportId == importId;

    /// <summary>Remembers what an import has read, unless the permit no longer has the values that it saw.</summary>
    public StoredDossier WithBaseline(PermitEntry entry, PermitBaseline baseline)
    {
        var hasValues = ManualPermits.ToEntry(Record).WithTerm(entry.GetTerm()) == entry;
        return hasValues && Baseline != baseline ? this with { Baseline = baseline } : this;
    }

    /// <summary>Records that an import lists the permit as an earlier one has left it.</summary>
    public StoredDossier WithConfirmation(Guid importId) =>
        Imports is [.. var earlier, { ConfirmedBy: null } last] && last.ImportId != importId
            ? this with
            {
                Imports = [.. earlier, last with { ConfirmedBy = importId }],
            }
            : this;

    public StoredDossier WithoutConfirmation(Guid importId) =>
        Imports is [.. var earlier, var last] && last.ConfirmedBy == importId
            ? this with
            {
                Imports = [.. earlier, last with { ConfirmedBy = null }],
            }
            : this;

    public StoredDossier WithoutDetail(string id)
    {
        return this with
        {
            Record = Record with { Details = Record.Details?.Without(id) },
            Baseline = Baseline?.WithoutDetail(id),
            Imports = [.. Imports.Select(Clear)],
        };

        PermitImportStep Clear(PermitImportStep step) =>
            step with
            {
                Replaced = step.Replaced is { } entry ? entry with { Details = entry.Details?.Without(id) } : null,
                Baseline = step.Baseline?.WithoutDetail(id),
            };
    }

    /// <summary>
    /// A further term is a renewal, and a removed one takes its renewal back. A corrected term is neither.
    /// </summary>
    private ImmutableArray<DateTimeOffset> DateRenewals(Dossier next, DateTimeOffset now)
    {
        var times = ListRenewals().ToList();
        var added = next.EarlierTerms.Length - Record.EarlierTerms.Length;
        if (added >= 0)
        {
            return [.. times, .. Enumerable.Repeat(now, added)];
        }

        var terms = Record.ListTerms();
        var undated = terms.Length - times.Count;
        var removed = terms.Except(next.ListTerms()).TakeLast(-added).Select(term => terms.IndexOf(term) - undated);
        var kept = times.Index().ExceptBy(removed, time => time.Index).Select(time => time.Item);
        return [.. kept.TakeLast(next.EarlierTerms.Length)];
    }

    private ImmutableArray<DateOnly> RetireBirthDate() =>
        ManualPermits.IsKey(Record.Key) && Record.BirthDate is { } born
            ? [.. FormerBirthDates.Union([born]).TakeLast(MaxFormerBirthDates)]
            : FormerBirthDates;

    /// <summary>A renewal changed only the terms, so its undo can keep a correction of the other values.</summary>
    private StoredDossier KeepLatestRenewals()
    {
        var entry = ManualPermits.ToEntry(Record);
        var kept = KeepLastImports(Imports.Reverse().TakeWhile(step => step.IsRenewal).Count());
        var corrected = kept.Imports.Select(step => step with { Replaced = entry.WithTerm(step.Replaced!.GetTerm()) });
        return kept with { Imports = [.. corrected] };
    }

    private StoredDossier KeepLastImports(int count)
    {
        var dropped = Imports.SkipLast(count).Select(step => step.ImportId);
        return this with
        {
            Imports = [.. Imports.TakeLast(count)],
            FormerImports = [.. FormerImports.Concat(dropped).TakeLast(MaxFormerImports)],
        };
    }
}
