namespace Actors.Api.Tallying.Sources;

/// <summary>Changes the validity of many tickets. It is idempotent, and their QR codes stay valid.</summary>
internal sealed class BulkValidityService(
    AttendeeBatch batch,
    CertificateService certificates,
    EntryRulesLookup rulesLookup,
    CampaignActions actions
)
{
    /// <param name="first">The first valid day, or null for no limit.</param>
    /// <param name="last">The last valid day, or null for no limit.</param>
    public async Task<BulkActionResult> ChangeValidityAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> uuids,
        DateOnly? first,
        DateOnly? last
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Write);
        AttendeeBulkService.EnsureWithinLimit(uuids.Count);
        await access.RequireAsync(Needs.Editable);
        if (last < first)
        {
            throw new ProblemException(Problem.Invalid, Translatable("The last day must not be before the first day."));
        }

        var rules = await rulesLookup.GetCurrentAsync(slug);
        var start = GetPeriod(rules, first)?.From;
        var end = GetPeriod(rules, last)?.Until;
        return await batch.ApplyToValidTicketsAsync(slug, uuids, async attendee =>
        {
            var ticket = attendee.Certificate;
            var before = new CertificateContent(ticket.Data, ticket.Metadata, ticket.ValidityStart, ticket.ValidityEnd);
            var body = new CertificateBody
            {
                Data = ticket.Data,
                Metadata = ticket.Metadata,
                ValidityStart = start,
                ValidityEnd = end,
            };
            var (saved, _) = await certificates.SaveCertificateAsync(caller, slug, ticket.Id.ToString(), body, before);
            return saved.HasContent(before) ? BulkOutcome.Unchanged : BulkOutcome.Done;
        });
    }

    private static TimeWindow? GetPeriod(EntryRules rules, DateOnly? day) =>
        day is { } date ? ZoneDays.GetPeriod(rules, rules.Zones[0], date) : null;
}
