using Actors.Webhooks;

namespace Actors.Tallying.Ticketing;

/// <summary>Derives the webhook events of a write of certificates. Its caller queues them in the same transaction.</summary>
internal sealed class TicketWebhookEvents(Actor actor, DateTimeOffset now)
{
    public static ChangeEventType<TicketIds> Issued { get; } =
        Define<TicketIds>("tally.ticket_issued", Translatable("Ticket issued"));

    public static ChangeEventType<TicketIds> Changed { get; } =
        Define<TicketIds>("tally.ticket_changed", Translatable("Ticket changed"));

    public static ChangeEventType<TicketIds> Renewed { get; } =
        Define<TicketIds>("tally.ticket_renewed", Translatable("Pass renewed or topped up"));

    public static ChangeEventType<TicketSuccessorIds> Replaced { get; } =
        Define<TicketSuccessorIds>("tally.ticket_replaced", Translatable("Ticket replaced"));

    public static ChangeEventType<TicketSuccessorIds> Transferred { get; } =
        Define<TicketSuccessorIds>("tally.ticket_transferred", Translatable("Ticket transferred"));

    public static ChangeEventType<TicketIds> Blocked { get; } =
        Define<TicketIds>("tally.ticket_blocked", Translatable("Ticket blocked"));

    public static ChangeEventType<TicketIds> Unblocked { get; } =
        Define<TicketIds>("tally.ticket_unblocked", Translatable("Ticket unblocked"));

    public static ChangeEventType<TicketIds> Revoked { get; } =
        Define<TicketIds>("tally.ticket_revoked", Translatable("Ticket revoked"));

    public static ChangeEventType<TicketIds> Deleted { get; } =
        Define<TicketIds>("tally.ticket_deleted", Translatable("Ticket deleted"));

    public static ChangeEventType<TicketIds> Erased { get; } =
        Define<TicketIds>("tally.ticket_erased", Translatable("Ticket’s personal data erased"));

    public static IReadOnlyList<WebhookEventType> Types { get; } =
    [Issued, Changed, Renewed, Replaced, Transferred, Blocked, Unblocked, Revoked, Deleted, Erased];

    /// <summary>Returns the events of new tickets.</summary>
    public WebhookEvent[] FromIssue(IEnumerable<CertificateInfo> certificates) =>
        Create(Issued, certificates.Select(GetIds));

    /// <summary>Returns the event of a certificate that continues a ticket.</summary>
    public WebhookEvent[] FromSuccession(CertificateInfo former, CertificateInfo successor) =>
        Create(
            successor.HolderId == former.HolderId ? Replaced : Transferred,
            former.Campaign,
            $"{former.Id}",
            [new TicketSuccessorIds(former.Id, former.Campaign, former.TicketId, successor.Id)]
        );

    /// <summary>Returns an event for each kind of difference between two revisions of a certificate.</summary>
    public WebhookEvent[] FromChange(CertificateInfo previous, CertificateInfo next) =>
        [
            .. ListChanges(previous, next)
                .SelectMany(type => Create(type, next.Campaign, $"{next.Id} {next.Revision}", [GetIds(next)])),
        ];

    /// <summary>Returns the events of certificates that have all changed in the same way.</summary>
    public WebhookEvent[] Create(ChangeEventType<TicketIds> type, IEnumerable<TicketIds> tickets) =>
        [
            .. tickets
                .GroupBy(ticket => ticket.Campaign, StringComparer.Ordinal)
                .SelectMany(group => Create(type, group.Key, $"{group.First().Certificate}", group)),
        ];

    private static ChangeEventType<TItem> Define<TItem>(string name, LocalizableText label) =>
        new(name, label) { CanBeLimited = true };

    private static TicketIds GetIds(CertificateInfo certificate) =>
        new(certificate.Id, certificate.Campaign, certificate.TicketId);

    private static IEnumerable<ChangeEventType<TicketIds>> ListChanges(CertificateInfo previous, CertificateInfo next)
    {
        if (next.Deleted && !previous.Deleted)
        {
            yield return Deleted;
            yield break;
        }

        var isErasure = next.Erased && !previous.Erased;
        var isRenewal = HasNewExtension(previous, next);
        if (isRenewal)
        {
            yield return Renewed;
        }
        else if (!isErasure && HasOtherChange(previous, next))
        {
            yield return Changed;
        }

        if (next.Blocked != previous.Blocked)
        {
            yield return next.Blocked ? Blocked : Unblocked;
        }

        if (next.Revoked && !previous.Revoked)
        {
            yield return Revoked;
        }

        if (isErasure)
        {
            yield return Erased;
        }
    }

    /// <summary>Returns whether time or entries were added. A deduction and an undo are ordinary changes.</summary>
    private static bool HasNewExtension(CertificateInfo previous, CertificateInfo next) =>
        next.Pass?.Extensions.LastOrDefault() is { } newest
        && (newest.Entries > 0 || newest.ValidityEnd is not null)
        && previous.Pass?.Extensions.Any(known => known.Id == newest.Id) is not true;

    private static bool HasOtherChange(CertificateInfo previous, CertificateInfo next) =>
        !CertificateEdits.HaveSameValues(
            previous with
            {
                Pass = previous.Pass ?? Pass.Empty,
            },
            next with
            {
                Pass = next.Pass ?? Pass.Empty,
                Blocked = previous.Blocked,
                Revoked = previous.Revoked,
            }
        );

    /// <remarks>The ID includes the time, because revisions repeat after a restore.</remarks>
    private WebhookEvent[] Create<TItem>(
        ChangeEventType<TItem> type,
        string campaign,
        string key,
        IEnumerable<TItem> items
    ) => SampleIds.IsSample(campaign) ? [] : type.Create($"{key} {now.UtcTicks}", now, actor, items, campaign);
}
