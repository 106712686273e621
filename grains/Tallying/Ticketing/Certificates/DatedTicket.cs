namespace Actors.Tallying.Ticketing;

/// <summary>What a move needs to know about a certificate that has a validity of its own.</summary>
/// <param name="Change">The position of its last change.</param>
/// <param name="PastTerms">The JSON of <see cref="CertificateInfo.PastTerms"/>.</param>
/// <param name="Pass">The JSON of <see cref="CertificateInfo.Pass"/>.</param>
internal sealed record DatedTicket(
    Guid Certificate,
    long Change,
    long Version,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    string? PastTerms,
    string? Pass
)
{
    public OwnValidity Validity => new(ValidityStart, ValidityEnd);

    /// <summary>Returns the validity on the event's latest dates.</summary>
    public OwnValidity Move(EventTimeline timeline)
    {
        // A period that counts from the issue or a renewal does not depend on the event.
        if (ColumnTypes.FromJsonOrNull<Pass>(Pass)?.End is not null)
        {
            return Validity;
        }

        // The time of issue is not stored. It is no later than any change, or than the signing of the QR code.
        var past = ColumnTypes.FromJsonOrNull<PastTicketTerms[]>(PastTerms) ?? [];
        var setAt = past.Select(terms => terms.Until)
            .Append(LogPositionCounter.GetTimeAt(Change))
            .Append(DateTimeOffset.FromUnixTimeSeconds(Version + 1))
            .Min();
        var history = new List<DatedWindows>();
        foreach (var (terms, until) in past)
        {
            history.Add(new(setAt, [new OwnValidity(terms.ValidityStart, terms.ValidityEnd).ToWindow()]));
            setAt = until;
        }

        history.Add(new(setAt, [Validity.ToWindow()]));
        return OwnValidity.From(timeline.Move(MovedItem.Certificate, history)[0]);
    }
}
