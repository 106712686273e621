using System.Collections.Concurrent;

namespace Actors.Tallying.Sources;

/// <summary>
/// Carries out <see cref="SaveBooking"/>, for the API and for grains. The caller validates the texts.
/// </summary>
/// <remarks>
/// A booking has no state apart from its tickets, so it needs no grain (ADR 89). After a failure, some tickets may be
/// saved. The same command then completes the booking, without a second ticket, transfer or email.
/// </remarks>
public sealed class BookingWriter(
    IGrainFactory grains,
    BookingStore bookings,
    HolderStore holders,
    CodeMailStore mails,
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
            var current = await FindCurrentAsync(campaign, wanted.Id, secret, cancellationToken);
            var wasTransferred = await holders.IsTransferredAsync(wanted.Id, cancellationToken);

            // A repeated command must not bring back a ticket that its transfer took out of the booking.
            var hasLeft = wasTransferred && current?.Booking?.Id != booking.Id;
            edits.Add(new(wanted, current, hasLeft ? null : booking, wasTransferred));
        }

        var unlisted = stored.ExceptBy(edits.ConvertAll(edit => edit.Id), ticket => ticket.Id);
        edits.AddRange(
            unlisted.Select(ticket => new BookedTicketEdit(new(ticket.Id), ticket, booking, WasTransferred: false))
        );
        if ((Validate(edits) ?? await ApplyAsync(campaign, edits)) is { } rejection)
        {
            return rejection;
        }

        var tickets = await bookings.ListTicketsAsync(campaign, booking.Id, cancellationToken);
        var sent = command.Send
            ? (
                await mails.RequestAwaitedAsync(
                    campaign,
                    tickets,
                    statesToResend: [],
                    attendeeLanguage: null,
                    cancellationToken
                )
            ).Tickets
            : 0;
        return new SaveBookingOutcome.Saved(booking, tickets, IsNew: stored.IsEmpty, sent);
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
        var issued = new HashSet<Guid>();
        foreach (var batch in edits.Where(edit => edit.Current is null).Chunk(TicketsPerIssue))
        {
            var saves = batch.Select(edit => new BatchedSave(edit.Id, edit.ToCommand(campaign)));
            var stored = await grains.GetCertificateIssuerGrain(campaign).IssueAsync([.. saves]);
            issued.UnionWith(stored.Select(certificate => certificate.Id));
        }

        var rejected = new ConcurrentDictionary<Guid, SaveCertificateStatus>();
        await FanOut.RunAndCountAsync(
            edits.FindAll(edit => !issued.Contains(edit.Id)),
            FanOut.DefaultLimit,
            SaveOneAsync,
            cancellationToken
        );
        return rejected;

        async Task<bool> SaveOneAsync(BookedTicketEdit edit)
        {
            var outcome = await SaveTicketAsync(campaign, edit);
            if (outcome.Status != SaveCertificateStatus.Saved)
            {
                rejected[edit.Id] = outcome.Status;
            }

            return true;
        }
    }

    private async Task<SaveCertificateOutcome> SaveTicketAsync(string campaign, BookedTicketEdit edit)
    {
        var save = edit.ToCommand(campaign);
        CampaignHint.Set(edit.Id, campaign);
        return edit.IsTransfer
            ? await grains.GetTicketReplacementGrain(edit.Id).TransferAsync(save)
            : await grains.GetCertificateGrain(edit.Id).SaveAsync(save);
    }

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

    /// <summary>Returns a ticket or its latest replacement, or null if it does not exist.</summary>
    internal async Task<Holder?> FindCurrentAsync(
        string campaign,
        Guid id,
        CertificateSecret secret,
        CancellationToken cancellationToken
    )
    {
        var ticket = await holders.FindAsync(campaign, id, cancellationToken);
        if (ticket is not { Revoked: true })
        {
            return ticket;
        }

        // A ticket whose transfer was interrupted looks revoked until its replacement exists.
        await grains.GetTicketReplacementGrain(id).ResumeAsync();
        return await FindCurrentAsync(campaign, secret.GetReplacementId(id), secret, cancellationToken) ?? ticket;
    }
}
