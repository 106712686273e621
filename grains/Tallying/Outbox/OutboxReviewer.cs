namespace Actors.Tallying.Outbox;

/// <summary>Recalls an email of the outbox that has become untrue. The API then writes a new one.</summary>
internal sealed class OutboxReviewer(OutboxStore outbox, EntryRulesCache rules) : IMailReviewer
{
    public bool CanReview(string mailId) =>
        mailId.StartsWith(TallyingMailKinds.TicketIdPrefix, StringComparison.Ordinal)
        || mailId.StartsWith(TallyingMailKinds.MessageIdPrefix, StringComparison.Ordinal);

    public async Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken) =>
        await outbox.RecallIfUntrueAsync(waiting.RowId, GetRulesAsync, cancellationToken) ? null : waiting.Mail;

    private async Task<EntryRules> GetRulesAsync(string campaign) => (await rules.GetAsync(campaign)).GetCurrent();
}
