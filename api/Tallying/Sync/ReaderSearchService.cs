namespace Actors.Api.Tallying;

/// <summary>
/// Finds attendees for a reader by email address or ticket number. Phones hold neither, not even as hashes, because
/// both are easy to guess. Here, each guess is rate-limited and audited.
/// </summary>
internal sealed class ReaderSearchService(
    IGrainFactory grains,
    AttendanceIndex index,
    AttendanceStore attendees,
    ActionLimiter limiter,
    AuditTrail audit
)
{
    private const int MaxResults = 20;

    private static readonly ActionLimit s_searchLimit = ActionLimit.ForSearches("reader-searches", max: 60);

    /// <param name="caller">The reader, as the audit log shows it.</param>
    public async Task<IReadOnlyList<CertificateInfo>> SearchOnReaderAsync(
        Caller caller,
        ReaderInfo reader,
        string search,
        CancellationToken cancellationToken
    )
    {
        var text = search.Trim();
        if (text.Length is 0 or > ColumnText.MaxLength || !TextRules.IsSingleLine(text))
        {
            throw new ProblemException(Problem.Invalid, Translatable("Enter a whole email address or ticket number."));
        }

        await limiter.CountReadAsync(caller, s_searchLimit, reader.Campaign, cancellationToken);
        if (!(await SnapshotContent.LoadAsync(reader, grains)).HasNames)
        {
            await audit.AddAsync(caller, TallyProblems.NamesNotAllowed.Status, reader.Campaign);
            throw new ProblemException(TallyProblems.NamesNotAllowed);
        }

        // The index falls behind while the doors are busy. It can then lack a new attendee.
        var isCurrent = await index.TryCatchUpAsync(reader.Campaign, cancellationToken);
        var ids = await attendees.FindByEmailOrReferenceAsync(reader.Campaign, text, MaxResults, cancellationToken);
        await audit.AddAccessAsync(caller, reader.Campaign);
        if (ids.IsEmpty && !isCurrent)
        {
            throw new ProblemException(TallyProblems.AttendeeListUpdating);
        }

        var certificates = await Task.WhenAll(ids.Select(id => grains.GetCertificateGrain(id).GetAsync()));
        return [.. certificates.OfType<CertificateInfo>().Where(certificate => !certificate.Erased)];
    }
}
