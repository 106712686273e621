using System.Collections.Concurrent;

namespace Actors.Tallying.Sources;

/// <summary>
/// Carries out <see cref="SaveBooking"/>, for the API and for grains. The caller validates the texts.
/// </summary>
/// <remarks>
/// A booking has no state apart from its tickets, so it needs no grain. After a failure, some tickets may be
/// saved. The same command then completes the booking, without a second ticket, transfer or email.
/// </remarks>
public sealed class BookingWriter(
    IGrainFactory grains,
    BookingStore bookings,
    Tickets tickets,
    TicketMailStore mails,
    CertificateSecrets secrets
)
{
    private const int TicketsPerIssue = 500;

    public async Task<SaveBookingOutcome> SaveAsync(SaveBooking command, CancellationToken cancellationToken)
    {
        var campaign = command.Campaign;
        if (await secrets.FindAsync(campaign) is not { } secret)
        {
            return new SaveBookingOutcome.TicketRejected(SaveCertificateStatus.UnknownCampaign);
        }

        if (
            BookingRules.Create(secret, command.Reference, command.BuyerName ?? "", command.BuyerEmail ?? "")
            is not { } given
        )
        {
            return new SaveBookingOutcome.Unidentified();
        }

        var stored = await bookings.ListTicketsAsync(campaign, given.Id, cancellationToken);
        var merged = BookingRules.Merge(secret, stored.FirstOrDefault()?.Booking, given)!;
        var booking = given with
        {
            BuyerName = command.BuyerName ?? merged.BuyerName,
            BuyerEmail = command.BuyerEmail ?? merged.BuyerEmail,
        };
        var edits = new List<BookedTicketEdit>();
        foreach (var wanted in command.Tickets.Take(BookingRules.MaxTickets + 1))
        {
            var found = await tickets.FindCurrentAsync(campaign, wanted.Id, cancellationToken);
            var current = found?.Current;
            var wasTransferred = found is { WasTransferred: true };

            // A repeated command must not bring back a ticket that its transfer took out of the booking.
            var hasLeft = wasTransferred && current?.Booking?.Id != booking.Id;
            edits.Add(new(wanted, current, hasLeft ? null : booking, wasTransferred));
        }

        var unlisted = stored.ExceptBy(edits.ConvertAll(edit => edit.Id), ticket => ticket.Id);
        edits.AddRange(
            unlisted.Select(ticket => new BookedTicketEdit(
                new(ticket.Id, new TicketEdit()),
                ticket,
                booking,
                WasTransferred: false
            ))
        );
        if ((Validate(edits) ?? await ApplyAsync(campaign, edits)) is { } rejection)
        {
            return rejection;
        }

        var saved = await bookings.ListTicketsAsync(campaign, booking.Id, cancellationToken);
        var sent = command.Send
            ? (
                await mails.RequestAwaitedAsync(
                    campaign,
                    saved,
                    statesToResend: [],
                    attendeeLanguage: null,
                    cancellationToken
                )
            ).Tickets
            : 0;
        return new SaveBookingOutcome.Saved(booking, saved, IsNew: stored.IsEmpty, sent);
    }

    /// <summary>
    /// Saves the tickets of any number of bookings, of any size, for a source that has compared them with the stored
    /// ones. A rejected ticket does not stop the others, and nothing is emailed.
    /// </summary>
    /// <returns>The reason for each ticket that was rejected.</returns>
    internal async Task<IReadOnlyDictionary<Guid, SaveCertificateStatus>> SaveEachAsync(
        string campaign,
        List<BookedTicketEdit> edits,
        CancellationToken cancellationToken
    )
    {
        var rejected = new ConcurrentDictionary<Guid, SaveCertificateStatus>();
        foreach (var batch in edits.Where(edit => edit.Current is null).Chunk(TicketsPerIssue))
        {
            var added = Array.ConvertAll(batch, edit => new NewTicket(edit.Id, edit.ToEdit()));
            foreach (var (ticket, outcome) in added.Zip(await tickets.IssueAsync(campaign, added, cancellationToken)))
            {
                Record(ticket.Id, outcome);
            }
        }

        await FanOut.RunAndCountAsync(
            edits.FindAll(edit => edit.Current is not null),
            FanOut.DefaultLimit,
            SaveOneAsync,
            cancellationToken
        );
        return rejected;

        async Task<bool> SaveOneAsync(BookedTicketEdit edit)
        {
            Record(edit.Id, await SaveTicketAsync(campaign, edit));
            return true;
        }

        void Record(Guid id, SaveCertificateOutcome outcome)
        {
            if (outcome.Status != SaveCertificateStatus.Saved)
            {
                rejected[id] = outcome.Status;
            }
        }
    }

    private Task<SaveCertificateOutcome> SaveTicketAsync(string campaign, BookedTicketEdit edit) =>
        edit switch
        {
            { Current: null } => tickets.IssueAsync(campaign, new NewTicket(edit.Id, edit.ToEdit())),
            { IsTransfer: true } => tickets.TransferAsync(campaign, edit.Id, edit.ToEdit()),
            _ => tickets.ChangeAsync(campaign, edit.Id, edit.ToEdit()),
        };

    private static SaveBookingOutcome? Validate(List<BookedTicketEdit> edits)
    {
        if (edits.Count is 0 or > BookingRules.MaxTickets || edits.DistinctBy(edit => edit.Id).Count() != edits.Count)
        {
            return new SaveBookingOutcome.InvalidTicketList();
        }

        return edits.Select(edit => edit.Validate()).FirstOrDefault(rejection => rejection is not null);
    }

    private async Task<SaveBookingOutcome?> ApplyAsync(string campaign, List<BookedTicketEdit> edits)
    {
        foreach (var edit in edits)
        {
            var outcome = await SaveTicketAsync(campaign, edit);
            if (outcome.Status != SaveCertificateStatus.Saved)
            {
                return new SaveBookingOutcome.TicketRejected(outcome.Status);
            }
        }

        if (edits.Count > 1 && edits.Exists(edit => edit.Current is not null))
        {
            // A phone that already knows the booking would otherwise offer its former tickets for another minute.
            grains.GetReaderDirectoryGrain(campaign).NotifyConfigurationAsync().Ignore();
        }

        return null;
    }
}
