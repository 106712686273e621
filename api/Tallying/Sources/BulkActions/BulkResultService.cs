namespace Actors.Api.Tallying.Sources;

/// <summary>Reports on the bulk actions of a campaign, also to a page that did not start them.</summary>
internal sealed class BulkResultService(BulkActionClient client, BulkActionStore store, CampaignActions actions)
{
    private const int MaxListedRefusals = 1_000;

    /// <inheritdoc cref="BulkActionClient.ListAsync"/>
    public async Task<List<BulkActionState>> ListAsync(
        Caller caller,
        string slug,
        IEnumerable<BulkAction> followed,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        return await client.ListAsync(slug, followed.Where(action => action.Campaign == slug), cancellationToken);
    }

    public async Task<BulkActionResult> GetResultAsync(
        Caller caller,
        BulkAction action,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, action.Campaign, Needs.Read);
        var items = await store.ListItemsAsync(action.Id, cancellationToken);
        var refused = items.FindAll(item => item.Outcome is not (BulkOutcome.Done or BulkOutcome.Unchanged));
        var listed = refused.OrderBy(item => item.IsSettled()).Take(MaxListedRefusals).ToList();
        var names = await client.ReadNamesAsync(
            action.Campaign,
            listed.Select(item => item.Replacement ?? item.Certificate),
            cancellationToken
        );
        var done = items.Count(item => item.Outcome is BulkOutcome.Done);
        return new(done, items.Count - done - refused.Count, refused.Count, listed.ConvertAll(Describe));

        BulkRefusal Describe(BulkItem item) =>
            BulkRefusal.Create(item.Replacement ?? item.Certificate, names, GetReason(item));
    }

    /// <summary>Hides a result that staff have seen.</summary>
    public async Task DismissAsync(Caller caller, BulkAction action)
    {
        await actions.AuthorizeAsync(caller, action.Campaign, Needs.Write);
        await store.DismissAsync(action.Id, CancellationToken.None);
    }

    private static LocalizableText GetReason(BulkItem item) =>
        item switch
        {
            { Refusal: { } answer } => ScanAnswerTexts.Describe(answer),
            { Undo: { } outcome } => KeptTicket.Describe(outcome),
            { Rejection: { } status } => TallyProblems.FromStatus(status)!.Title,
            { IsInSession: true } => PassProblems.InSession.Title,
            { WasEdited: true } => Translatable("Not processed, because the ticket has changed since."),
            { Outcome: BulkOutcome.Pending } => Translatable("Not processed, because the event has changed since."),
            _ => Translatable("The result was not confirmed. It is safe to try again."),
        };
}
