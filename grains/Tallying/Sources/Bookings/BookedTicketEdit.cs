namespace Actors.Tallying.Sources;

/// <summary>What a booking command does to one ticket.</summary>
/// <param name="Current">The stored ticket or its latest replacement, or null for a new one.</param>
/// <param name="Booking">The booking to put it into, or null to leave that to its change.</param>
/// <param name="WasTransferred">Whether the command has the UUID of a former holder's ticket.</param>
internal sealed record BookedTicketEdit(
    BookedTicket Wanted,
    CertificateInfo? Current,
    Booking? Booking,
    bool WasTransferred
)
{
    public Guid Id => Current?.Id ?? Wanted.Id;

    /// <summary>Whether the caller has decided on a transfer, even if the ticket already has the new name.</summary>
    public bool ForcesTransfer { get; init; }

    /// <summary>A retry finds the new holder on the ticket, and so does not transfer it again.</summary>
    public bool IsTransfer => ForcesTransfer || (Wanted.IsTransfer is true && ChangesPerson);

    private bool ChangesName => Wanted.Edit.Name is { Length: > 0 } name && name != Current?.NameOrEmpty;

    private bool ChangesEmail => Wanted.Edit.Email is { } email && email != Current?.Email;

    private bool ChangesPerson => Current is not null && (ChangesName || ChangesEmail);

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
        var next = owner with
        {
            Name = ChangesName ? Wanted.Edit.Name! : owner.Name,
            Email = Wanted.Edit.Email ?? owner.Email,
        };
        return HolderChangeRules.IsAnotherPerson(owner, next) ? new SaveBookingOutcome.HolderUnclear(Wanted.Id) : null;
    }

    public TicketEdit ToEdit()
    {
        // A transfer decides by itself whether a ticket stays in a booking that the command leaves as it is.
        var booking = IsTransfer && Booking == Current!.Booking ? null : Booking;
        return Wanted.Edit with
        {
            Name = ChangesName || IsTransfer ? Wanted.Edit.Name : null,
            Email = ChangesEmail || IsTransfer ? Wanted.Edit.Email : null,
            Booking = Wanted.Edit.Booking ?? booking,
            Expected = Current?.GetContent(),
        };
    }
}
