using Actors.Api.Operations;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Tallying.Reports;

/// <summary>Checks that mailings of tickets make progress.</summary>
internal sealed class TicketMailStatusCheck(TicketMailStore store)
    : QueueStatusCheck("ticket_mail", Translatable("Ticket emails"), order: 510, TallyingProduct.Module)
{
    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) => stored.With(new TicketMailQueueStatus(await store.ReadQueueAsync(cancellationToken)));

    public override QueueInfo GetQueue(StoredStatus stored) => stored.Get<TicketMailQueueStatus>().TicketMails;

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored)
    {
        if (GetQueue(stored).Overdue > 0 && stored is { MailPause: null, MailingsWaitUntil: null })
        {
            yield return Findings.Create(
                StatusSubjects.Queues,
                Warning,
                Translatable("Ticket emails have made no progress for 15 minutes."),
                Translatable("Check the mail server in Settings › Email, then read the server’s log.")
            );
        }
    }
}

/// <summary>The queue of ticket emails, as a part of <see cref="StoredStatus"/>.</summary>
/// <param name="TicketMails">Ticket emails that were requested but have not entered the mail queue yet.</param>
internal sealed record TicketMailQueueStatus(QueueInfo TicketMails);
