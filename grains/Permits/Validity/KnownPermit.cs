namespace Actors.Permits;

/// <summary>A permit with which entered or imported values are compared.</summary>
public sealed record KnownPermit(long Number, PermitEntry Entry, bool IsWithdrawn)
{
    /// <summary>The line of an import that adds the permit, or null if it is already stored.</summary>
    public int? NewOnLine { get; init; }

    /// <summary>The terms before that of <see cref="Entry"/>.</summary>
    public ImmutableArray<PermitTerm> EarlierTerms { get; init; } = [];

    public ImmutableArray<MergedPermit> Merged { get; init; } = [];

    /// <inheritdoc cref="Dossier.NeedsCheckCode"/>
    public bool NeedsCheckCode { get; init; }

    /// <summary>What the imports last read for the permit, or null.</summary>
    public PermitBaseline? Baseline { get; init; }

    public bool HasFormerHolder { get; init; }

    public ImmutableArray<PermitTerm> Terms => EarlierTerms.Add(Entry.GetTerm());

    public static KnownPermit From(RegisteredPermit permit) =>
        new(
            permit.Number,
            ManualPermits.ToEntry(permit.Record) with
            {
                Kind = permit.Record.GetKindId(),
            },
            permit.WithdrawnAt is not null
        )
        {
            EarlierTerms = permit.Record.EarlierTerms,
            Merged = permit.Record.Merged,
            NeedsCheckCode = permit.Record.NeedsCheckCode,
            Baseline = permit.Baseline,
            HasFormerHolder = permit.HasFormerHolder,
        };

    /// <summary>Returns the permit as the imports last read it, or null unless staff have changed it since.</summary>
    public KnownPermit? FindAsListed() =>
        Baseline is { Terms: [.. var earlier, var last] } baseline
        && (!baseline.Differing.IsEmpty || baseline.Terms.Except(Terms).Any())
            ? this with
            {
                Entry = baseline.GetListed(Entry).WithTerm(last),
                EarlierTerms = earlier,
            }
            : null;

    public bool MayBeBornOn(DateOnly? day) => Entry.BirthDate is null || day is null || Entry.BirthDate == day;

    public bool IsHeldBy(PermitEntry other) =>
        MayBeBornOn(other.BirthDate) && RelatedPermits.GetNameKey(Entry) == RelatedPermits.GetNameKey(other);

    public bool Overlaps(PermitEntry other) => Terms.Any(other.GetTerm().Overlaps);

    public bool HasSameTerm(PermitEntry other) => Terms.Any(other.GetTerm().IsVersionOf);

    /// <summary>Returns whether the permit has exactly these values, and their dates as one of its terms.</summary>
    public bool Has(PermitEntry other) => Terms.Contains(other.GetTerm()) && Entry.WithTerm(other.GetTerm()) == other;

    /// <summary>Returns an equal entry that uses this permit's texts, so that an import holds each only once.</summary>
    internal PermitEntry ShareValues(PermitEntry entry)
    {
        var shared = entry with
        {
            FirstName = Share(entry.FirstName, Entry.FirstName),
            LastName = Share(entry.LastName, Entry.LastName),
            Purpose = Share(entry.Purpose, Entry.Purpose),
            Siret = Share(entry.Siret, Entry.Siret),
            Reference = Share(entry.Reference, Entry.Reference),
            Email = Share(entry.Email, Entry.Email),
            Details = Share(entry.Details, Entry.Details),
        };
        return Share(shared, Entry);

        static T Share<T>(T value, T stored) => Equals(value, stored) ? stored : value;
    }

    /// <summary>Fills in the values that an entry leaves empty with the stored ones.</summary>
    public PermitEntry Merge(PermitEntry entry)
    {
        var old = Entry;
        return entry with
        {
            FirstName = entry.FirstName.Length == 0 && entry.LastName == old.LastName ? old.FirstName : entry.FirstName,
            BirthDate = entry.BirthDate ?? old.BirthDate,
            Purpose = entry.Purpose ?? old.Purpose,
            Details = PermitDetails.Merge(old.Details, entry.Details),
            Kind = entry.Kind ?? old.Kind,
            Email = entry.Email ?? old.Email,
            Locale = entry.Locale ?? old.Locale,
            Siret = entry.Siret ?? old.Siret,
            Reference = entry.Reference ?? old.Reference,
        };
    }
}
