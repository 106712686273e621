using System.Runtime.CompilerServices;
using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>Finds, exports and erases the buyer of a booking. The tickets stay valid, and stay together.</summary>
/// <remarks>
/// An ID is the campaign, the booking and a keyed hash of the buyer, because a revoked ticket can have a former buyer.
/// </remarks>
internal sealed class BuyerDataHandler(
    BookingStore bookings,
    BuyerCopyStore buyers,
    OutboxStore outbox,
    SignUpDataHandler signUps,
    AttendanceIndex index,
    CertificateSecrets secrets,
    Tickets tickets
) : IPersonalDataHandler
{
    private const int MaxErasuresPerCall = 100;

    public string Kind => ErasureKeys.BuyerKind;

    public LocalizableText Title { get; } = Translatable("Buyer");

    public async Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        var match = new PersonMatch(query.Text);
        var found = new Dictionary<string, PersonalRecord>(StringComparer.Ordinal);
        var filter = match.CreateFilter();
        var matches = ReadCopiesAsync(filter, cancellationToken)
            .Concat(buyers.ReadFormerBuyersAsync(filter, booking: null, cancellationToken))
            .Where(buyer => match.IsMatch([buyer.Name, buyer.Email, buyer.Reference]));
        await foreach (var copy in matches.WithCancellation(cancellationToken))
        {
            if (await secrets.FindAsync(copy.Campaign) is { } secret)
            {
                var id = ErasureKeys.GetBuyerId(copy.Campaign, copy.ToBooking(), secret);
                found.TryAdd(id, ToRecord(id, copy));
            }

            if (found.Count > IPersonalDataHandler.MaxResults)
            {
                break;
            }
        }

        return [.. found.Values];
    }

    public async Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken)
    {
        var copies = await ListAllCopiesAsync(id, cancellationToken);
        IReadOnlyList<PersonalDataField>[] items = [.. copies.Take(PersonalDataSection.MaxItems).Select(Describe)];
        return items is []
            ? null
            : [new("tickets", Translatable("Tickets"), items, IsTruncated: items.Length < copies.Count)];
    }

    public async Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken)
    {
        var copies = await ListAllCopiesAsync(id, cancellationToken);
        return new RecordTraces
        {
            MailIds =
            [
                .. copies.Where(copy => copy.WasSentToBuyer).Select(copy => copy.MailId!.Split('>')[0]).Distinct(),
            ],
            MailRecipients = [.. copies.Select(copy => copy.Email).Where(email => email.Length > 0).Distinct()],
        };
    }

    public async Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        if (id.Split(':') is [var slug, var uuid, _] && Guid.TryParse(uuid, out var booking))
        {
            await signUps.EraseForBookingAsync(slug, booking, ErasureFingerprint.Compute(Kind, id), cancellationToken);
        }

        await EraseFromOldValuesAsync(id, cancellationToken);
        await EraseCopiesAsync(await ListCopiesAsync(id, cancellationToken), cancellationToken);
        return await ListCopiesAsync(id, cancellationToken) is []
            && (id.Split(':') is not [var campaign, _, _] || await index.TryCatchUpAsync(campaign, cancellationToken));
    }

    public async Task WithholdAsync(string id, CancellationToken cancellationToken)
    {
        foreach (var copy in await ListCopiesAsync(id, cancellationToken))
        {
            await EraseMailsAsync(copy, cancellationToken);
        }
    }

    /// <summary>If a ticket's attendee is also its buyer, erases that buyer from the whole booking.</summary>
    /// <returns>False if it must be called again.</returns>
    public async Task<bool> EraseIfAttendeeAsync(
        CertificateInfo ticket,
        string partOf,
        CancellationToken cancellationToken
    )
    {
        var holder = ticket.ReadHolder();
        var owner = new TicketOwner(holder.Name.Full, holder.Email, ticket.Booking);
        if (!owner.IsBuyer || await secrets.FindAsync(ticket.Campaign) is not { } secret)
        {
            return true;
        }

        var id = ErasureKeys.GetBuyerId(ticket.Campaign, ticket.Booking!, secret);
        await signUps.EraseForBookingAsync(ticket.Campaign, ticket.Booking!.Id, partOf, cancellationToken);
        await EraseFromOldValuesAsync(id, cancellationToken);

        // The ticket keeps its own copy, by which a retry finds the others, until it is erased as a whole.
        var copies = await ListCopiesAsync(id, cancellationToken);
        return await EraseCopiesAsync(copies.FindAll(copy => copy.Certificate != ticket.Id), cancellationToken);
    }

    private static PersonalRecord ToRecord(string id, BuyerCopy copy)
    {
        string[] details = [copy.CampaignName, copy.Email, copy.Reference];
        return new(
            id,
            copy.Name.Length > 0 ? copy.Name : copy.Email,
            Array.FindAll(details, detail => detail.Length > 0),
            copy.Email.Length > 0 ? [copy.Email] : []
        );
    }

    /// <remarks>The attendees' names are left out, because they are other people's data.</remarks>
    private static PersonalDataField[] Describe(BuyerCopy copy) =>
        [
            new("certificate", Translatable("Ticket"), copy.Certificate.ToString()),
            new("campaign", Translatable("Event"), copy.CampaignName),
            new("bookingReference", Translatable("Booking reference"), copy.Reference),
            new("buyerName", Translatable("Buyer’s name"), copy.Name),
            new("buyerEmail", Translatable("Buyer’s email"), copy.Email),
        ];

    /// <summary>
    /// Covers the tickets that an import gave another buyer, so that its undo does not bring this one back.
    /// </summary>
    private async Task EraseFromOldValuesAsync(string id, CancellationToken cancellationToken)
    {
        foreach (var copy in await ListFormerCopiesAsync(id, cancellationToken))
        {
            await bookings.EraseFormerBuyerAsync(copy.Certificate, cancellationToken);
        }
    }

    /// <returns>Whether all of them are erased.</returns>
    private async Task<bool> EraseCopiesAsync(List<BuyerCopy> copies, CancellationToken cancellationToken)
    {
        foreach (var copy in copies.Take(MaxErasuresPerCall))
        {
            // Start with the emails, which a retry cannot find once the certificate has no buyer.
            await EraseMailsAsync(copy, cancellationToken);
            await bookings.EraseFormerBuyerAsync(copy.Certificate, cancellationToken);
            await tickets.EraseBuyerAsync(copy.Campaign, copy.Certificate).WaitAsync(cancellationToken);
        }

        return copies.Count <= MaxErasuresPerCall;
    }

    private async Task EraseMailsAsync(BuyerCopy copy, CancellationToken cancellationToken)
    {
        if (copy.WasSentToBuyer)
        {
            await outbox.EraseAsync(copy.Campaign, copy.Certificate, cancellationToken, AttendeeMailKind.Ticket);
        }

        if (copy.HasMessages)
        {
            await outbox.EraseAsync(copy.Campaign, copy.Certificate, cancellationToken, AttendeeMailKind.Message);
        }
    }

    private async IAsyncEnumerable<BuyerCopy> ReadCopiesAsync(
        TextFilter filter,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var pages = KeysetPaging.ReadAsync<BuyerCopy>(last =>
            buyers.ReadBuyerCopiesAsync(filter, last, cancellationToken)
        );
        await foreach (var page in pages.WithCancellation(cancellationToken))
        {
            foreach (var copy in page)
            {
                yield return copy;
            }

            // SQLite's driver completes synchronously. Let waiting scans use this thread.
            await Task.Yield();
        }
    }

    private async Task<List<BuyerCopy>> ListAllCopiesAsync(string id, CancellationToken cancellationToken) =>
        [.. await ListCopiesAsync(id, cancellationToken), .. await ListFormerCopiesAsync(id, cancellationToken)];

    private Task<List<BuyerCopy>> ListCopiesAsync(string id, CancellationToken cancellationToken) =>
        SelectCopiesAsync(id, async (campaign, booking) =>
            await buyers.ListBuyerCopiesAsync(campaign, booking, cancellationToken)
        );

    private Task<List<BuyerCopy>> ListFormerCopiesAsync(string id, CancellationToken cancellationToken) =>
        SelectCopiesAsync(id, async (_, booking) =>
            await buyers
                .ReadFormerBuyersAsync(TextFilter.None, booking, cancellationToken)
                .ToListAsync(cancellationToken)
        );

    /// <summary>Reads the buyers of an ID's campaign and booking, and returns the copies of the ID's buyer.</summary>
    /// <remarks>In order of change, which an erasure must preserve because it orders a ticket's replacements.</remarks>
    private async Task<List<BuyerCopy>> SelectCopiesAsync(
        string id,
        Func<string, Guid, Task<IEnumerable<BuyerCopy>>> read
    )
    {
        if (
            id.Split(':') is not [var campaign, var uuid, _]
            || !Guid.TryParse(uuid, out var booking)
            || await secrets.FindAsync(campaign) is not { } secret
        )
        {
            return [];
        }

        var copies = await read(campaign, booking);
        return
        [
            .. copies
                .Where(copy => ErasureKeys.GetBuyerId(copy.Campaign, copy.ToBooking(), secret) == id)
                .OrderBy(copy => copy.Change),
        ];
    }
}
