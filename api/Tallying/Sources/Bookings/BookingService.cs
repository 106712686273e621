namespace Actors.Api.Tallying.Sources;

/// <summary>Reads and saves bookings, for the console and the HTTP API.</summary>
internal sealed class BookingService(
    BookingStore store,
    BookingWriter writer,
    CertificateSecrets secrets,
    TicketMailService ticketMails,
    CampaignActions actions
)
{
    private static readonly Problem s_holderUnclear = new(
        "holder_unclear",
        409,
        Translatable("A ticket seems to go to another person. Say whether it is a transfer or a correction.")
    );

    public static ProblemException CreateTicketListException() =>
        ProblemException.ForField(
            "tickets",
            Translatable(
                "A booking must have 1 to {max} different tickets. Import a larger one from a file.",
                BookingRules.MaxTickets
            )
        );

    /// <returns>Null if the booking has no unrevoked ticket.</returns>
    public async Task<BookingView?> FindBookingAsync(
        Caller caller,
        string slug,
        Guid id,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var tickets = await store.ListTicketsAsync(slug, id, cancellationToken);
        await access.RecordReadAsync(TallyAudit.FindBooking, $"{id}");
        return tickets is [{ Booking: { } booking }, ..] ? BookingView.From(booking, tickets) : null;
    }

    /// <summary>Returns the existing booking that a request would change, or null.</summary>
    public async Task<BookingView?> FindTargetAsync(
        Caller caller,
        string slug,
        BookingRequest request,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read);
        var secret = await secrets.FindAsync(slug) ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        var command = request.ToCommand(slug);
        var booking = BookingRules.Create(secret, command.Reference, command.BuyerName ?? "", command.BuyerEmail ?? "");
        return booking is null ? null : await FindBookingAsync(caller, slug, booking.Id, cancellationToken);
    }

    /// <remarks>The audit log gets only the booking's ID, because a reference can identify a person.</remarks>
    public Task<SaveBookingOutcome.Saved> SaveBookingAsync(Caller caller, string slug, BookingRequest request) =>
        actions.RunAsync(
            caller,
            TallyAudit.SaveBooking,
            slug,
            Needs.Write | Needs.LateCheck,
            async access =>
            {
                var command = request.ToCommand(slug);
                await access.RequireAsync(Needs.Exists | Needs.Editable);
                if (command.Send)
                {
                    await ticketMails.EnsureCanSendAsync(caller, slug);
                }

                var outcome = await writer.SaveAsync(command, CancellationToken.None);
                return outcome as SaveBookingOutcome.Saved ?? throw ToException(outcome);
            },
            saved => $"{saved.Booking.Id}"
        );

    private static ProblemException ToException(SaveBookingOutcome outcome) =>
        outcome switch
        {
            SaveBookingOutcome.Unidentified => ProblemException.ForField(
                "reference",
                Translatable("Enter a booking reference or a buyer.")
            ),
            SaveBookingOutcome.HolderUnclear unclear => new(
                s_holderUnclear,
                s_holderUnclear.Title,
                ("certificateId", unclear.Ticket)
            ),
            SaveBookingOutcome.TicketRejected { Status: SaveCertificateStatus.TooLarge } => ProblemException.ForField(
                "tickets",
                TallyProblems.CertificateTooLarge.Title,
                TallyProblems.CertificateTooLarge
            ),
            SaveBookingOutcome.TicketRejected rejected => new(TallyProblems.FromStatus(rejected.Status)!),
            _ => CreateTicketListException(),
        };
}
