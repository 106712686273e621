namespace Actors.Tallying.Sources;

/// <summary>What a booking command does to one ticket.</summary>
/// <param name="Current">The stored ticket or its latest replacement, or null for a new one.</param>
/// <param name="Booking">The booking to put it into, or null to leave that to its change.</param>
/// <param name="WasTransferred">Whether the command has the UUID of a former holder's ticket.</param>
internal sealed record BookedTicketEdit(BookedTicket Wanted, Holder? Current, Booking? Booking, bool WasTransferred)
{
    public Guid Id => Current?.Id ?? Wanted.Id;

    /// <summary>Whether the caller has decided on a transfer, even if the ticket already has the new name.</summary>
    public bool ForcesTransfer { get; init; }

    /// <summary>A retry finds the new holder on the ticket, and so does not transfer it again.</summary>
    public bool IsTransfer => ForcesTransfer || (Wanted.IsTransfer is true && ChangesPerson);

    private bool ChangesName => Wanted.Name is { Length: > 0 } name && name != Current?.NameOrEmpty;

    private bool ChangesPerson =>
        Current is not null && (ChangesName || (Wanted.Email ?? Current.Email) != Current.Email);

    /// <summary>Returns why the edit cannot be applied, or null if it can.</summary>
    public SaveBookingOutcome? Validate()
    {
        if (Current is { Revoked: true } or { Erased: true } || (WasTransferred && ChangesPerson))
        {
            return new SaveBookingOutcome.TicketRejected(SaveCertificateStatus.Revoked);
        }

        if (Current is null || Wanted.IsTransfer is not null)
        {
            return null;
        }

        var owner = TicketOwner.From(Current) with { Booking = Booking };
        var next = owner with { Name = ChangesName ? Wanted.Name! : owner.Name, Email = Wanted.Email ?? owner.Email };
        return BookingRules.Classify(owner, next) >= HolderChange.LikelyTransfer
            ? new SaveBookingOutcome.HolderUnclear(Wanted.Id)
            : null;
    }

    public SaveCertificate ToCommand(string campaign)
    {
        var kept = IsTransfer ? Current!.WithoutPerson() : Current;
        var data = kept?.Data ?? [];
        var metadata = kept?.Metadata ?? [];
        if (ChangesName || IsTransfer)
        {
            data = Attendee.WithName(data, Wanted.Name ?? "");
            metadata = metadata.RemoveAll(pair => pair.Key is Attendee.GivenNameField or Attendee.SurnameField);
        }

        if (Wanted.Email is { } email && email != kept?.Email)
        {
            metadata = Holder.SetField(metadata, Attendee.EmailField, email);
        }

        var change = Wanted.Change ?? new TicketChange();

        // A transfer decides by itself whether a ticket stays in a booking that the command leaves as it is.
        var booking = IsTransfer && Booking == Current!.Booking ? null : Booking;
        change = change with { Booking = change.Booking ?? booking };
        var validity = Wanted.Validity ?? new(kept?.ValidityStart, kept?.ValidityEnd);
        return new(campaign, data, metadata, validity.Start, validity.End, Current?.Content, change);
    }
}
