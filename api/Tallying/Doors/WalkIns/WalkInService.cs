using System.Collections.Concurrent;

namespace Actors.Api.Tallying.Doors;

/// <summary>Issues certificates for the walk-ins that a reader uploads.</summary>
internal sealed partial class WalkInService(
    Tickets tickets,
    WalkInSessions sessions,
    WalkInPlaces places,
    WalkInRenewer renewer,
    TicketMailStore mails,
    MailServerProvider mailServer,
    OrganisationProvider organisations,
    AuditTrail audit,
    RequestFailures failures,
    TimeProvider time,
    IOptions<TallyingOptions> options,
    ILogger<WalkInService> logger
)
{
    private const string Operation = "walk-ins";

    /// <summary>Each walk-in takes several writes, which must leave database connections free for scans.</summary>
    private const int MaxConcurrentWalkIns = 8;

    /// <summary>Returns the outcomes by certificate UUID. An item that fails does not affect the others.</summary>
    /// <remarks>
    /// After its link has ended, a reader can only upload earlier walk-ins, who get no email. Later ones are unconfirmed,
    /// so that the phone keeps them until staff reopen the reader.
    /// </remarks>
    /// <param name="caller">The reader, as the audit log shows it.</param>
    public async Task<WalkInsResponse> IssueAsync(
        Caller caller,
        ReaderAccess access,
        WalkInsRequest request,
        CancellationToken cancellationToken
    )
    {
        var items = request.WalkIns.Select(WalkInItem.Parse).OfType<WalkInItem>().DistinctBy(item => item.Key).ToList();
        var reader = access.Reader;
        var now = time.GetUtcNow();
        var hasLinkEnded = now >= access.LinkEnd?.At;
        if (hasLinkEnded && items.TrueForAll(IsAfterLinkEnd))
        {
            throw new ProblemException(TallyProblems.ReaderExpired);
        }

        var sendsMail =
            !hasLinkEnded
            && mailServer.Current.Host is not null
            && reader.WalkIns is true
            && items.Exists(item => item.Email is not null);
        if (sendsMail)
        {
            await EnsureMailTemplateAsync(reader.Campaign, cancellationToken);
        }

        var outcomes = new ConcurrentDictionary<string, WalkInOutcome>();
        var joined = new ConcurrentDictionary<Guid, Guid?>();
        var parallelism = new ParallelOptions
        {
            MaxDegreeOfParallelism = MaxConcurrentWalkIns,
            CancellationToken = cancellationToken,
        };
        await Parallel.ForEachAsync(items, parallelism, async (item, _) =>
            outcomes[item.Key] = IsAfterLinkEnd(item)
                ? WalkInOutcome.Unconfirmed
                : await IssueOneAsync(caller, reader, item, item.GetVisitTime(now, request.Now), sendsMail, joined)
        );
        var issued = items.Select(item => item.Certificate).OfType<Guid>().Where(joined.ContainsKey).ToList();
        var session = issued.Select(id => joined[id]).LastOrDefault();
        return new(outcomes, await places.FindOverbookedAsync(reader.Campaign, session, issued));

        bool IsAfterLinkEnd(WalkInItem item) => item.GetVisitTime(now, request.Now) >= access.LinkEnd?.At;
    }

    /// <inheritdoc cref="WalkInRenewer.RenewAsync" path="/summary"/>
    /// <param name="caller">The reader, as the audit log shows it.</param>
    public async Task<WalkInRenewal> RenewOnReaderAsync(Caller caller, ReaderInfo reader, Guid id)
    {
        if (reader.WalkIns is not true)
        {
            throw new ProblemException(TallyProblems.WalkInsNotAllowed);
        }

        var renewal = await renewer.RenewAsync(reader.Campaign, id);
        if (renewal.Renewed)
        {
            var campaign = TallyAuditSubjects.Campaign(reader.Campaign);
            await audit.AddAccessAsync(caller, TallyAudit.RenewWalkIn, campaign, $"walk-in {id}");
        }

        return renewal;
    }

    /// <param name="joined">Receives the session of the certificate, if it is issued and not cancelled.</param>
    private async Task<WalkInOutcome> IssueOneAsync(
        Caller caller,
        ReaderInfo reader,
        WalkInItem item,
        DateTimeOffset visitedAt,
        bool sendsMail,
        ConcurrentDictionary<Guid, Guid?> joined
    )
    {
        if (item.Certificate is not { } id)
        {
            return WalkInOutcome.Reject("uuid_invalid");
        }

        if (item.Name is not { } name)
        {
            return WalkInOutcome.Reject("name_invalid");
        }

        var isMailed = sendsMail && item.Email is not null && !item.IsCancelled;
        var command = new IssueWalkIn(
            reader.Campaign,
            reader.Id,
            name,
            item.Email,
            item.Type,
            isMailed,
            item.IsCancelled
        );
        try
        {
            command = command with
            {
                SessionId = await sessions.ChooseAsync(reader.Campaign, item.Type, item.SessionId, visitedAt),
                VisitedAt = visitedAt,
                NeedsSession = await sessions.IsNeededAsync(reader.Campaign, item.Type),
            };
            var status = await tickets.IssueWalkInAsync(id, command).WaitAsync(options.Value.CallTimeout, time);
            if (status is IssueWalkInStatus.Issued or IssueWalkInStatus.IssuedWithoutMail)
            {
                if (!item.IsCancelled)
                {
                    joined[id] = command.SessionId;
                }

                // Repeats are only counted, so that a reader cannot flood the audit log.
                var subject = item.IsCancelled ? $"walk-in {id} cancelled" : $"walk-in {id}";
                await audit.AddAccessAsync(
                    caller,
                    TallyAudit.SaveWalkIn,
                    TallyAuditSubjects.Campaign(reader.Campaign),
                    subject
                );
            }

            failures.Record(Operation, hasFailed: false);
            return WalkInOutcome.FromStatus(status, item.Warning);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            failures.Record(Operation, hasFailed: true);
            LogUnconfirmed(exception, new MaskedUuid(id));
            return WalkInOutcome.Unconfirmed;
        }
    }

    /// <summary>Gives the campaign the default template if staff have not sent its tickets yet.</summary>
    private async Task EnsureMailTemplateAsync(string slug, CancellationToken cancellationToken)
    {
        if (await mails.FindTemplateAsync(slug, cancellationToken) is not null)
        {
            return;
        }

        var language = organisations.Current.DefaultLanguage;

        // Never take the link's address from the request. A reader could point it to another site with its Host header.
        var template = new AttendeeMailTemplate(
            slug,
            DefaultTicketMail.GetSubject(language),
            DefaultTicketMail.GetText(language),
            organisations.Current.PublicUrl ?? "",
            language.Code
        );
        await mails.AddTemplateAsync(template, cancellationToken);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Walk-in {Certificate} is unconfirmed. Its reader will retry.")]
    private partial void LogUnconfirmed(Exception exception, MaskedUuid certificate);
}
