namespace Actors.Tallying;

/// <inheritdoc cref="ICampaignCopyGrain"/>
/// <remarks>The copy is a single step, which creates only what is missing.</remarks>
[CampaignPlacement]
[GrainType("campaigncopy")]
internal sealed class CampaignCopyGrain(
    [PersistentState("campaign-copy-intent")] IPersistentState<CopyCampaign> state,
    CampaignStore campaigns,
    TicketMailStore mails,
    SignUpPageStore signUpPages,
    EventSessionStore sessions,
    SessionSeriesStore series,
    CertificateSecrets secrets,
    TimeProvider time,
    ILogger<CampaignCopyGrain> logger
) : DurableWorkGrain<CopyCampaign>(state, logger), ICampaignCopyGrain
{
    private const int MaxConcurrentCalls = 8;
    private const int SessionsPerCall = 5_000;

    private CopyCampaignStatus _lastOutcome;

    private string Slug => this.GetId();

    public async Task<CopyCampaignStatus> CopyAsync(CopyCampaign command)
    {
        if (Intent is not null)
        {
            await RunStepAsync(CancellationToken.None);
        }

        await BeginAsync(command);
        await RunStepAsync(CancellationToken.None);
        return _lastOutcome;
    }

    protected override async Task<NextStep> StepAsync(CopyCampaign intent, CancellationToken cancellationToken)
    {
        _lastOutcome = await CreateMissingPartsAsync(intent);
        return NextStep.None;
    }

    private async Task<CopyCampaignStatus> CreateMissingPartsAsync(CopyCampaign command)
    {
        var source = await GrainFactory.GetCampaignGrain(command.Source).GetAsync();
        if (source is null or { Lifecycle.Stage: >= CampaignStage.Deleting })
        {
            return CopyCampaignStatus.UnknownSource;
        }

        // The same command always has the same request ID, so a client can repeat it.
        var requestId = HashedUuid.Create(Encoding.UTF8.GetBytes(ColumnTypes.ToJson(command)));
        var change = new CampaignChange(command.Name, source.Capacity, source.Doors);
        if (await GrainFactory.GetCampaignGrain(Slug).CreateAsync(requestId, change) is null)
        {
            return CopyCampaignStatus.SlugInUse;
        }

        var rules = (await GrainFactory.GetEntryRulesGrain(command.Source).GetAsync()).GetCurrent();
        var shift = new DateShift(rules, command.StartDate);
        var copiedRules = GrainFactory.GetEntryRulesGrain(Slug);
        if ((await copiedRules.GetAsync()).Revision == 0)
        {
            await copiedRules.ChangeAsync(shift.CreateChange(rules));
        }

        if (await mails.FindTemplateAsync(command.Source, CancellationToken.None) is { } template)
        {
            await mails.AddTemplateAsync(template with { Campaign = Slug }, CancellationToken.None);
        }

        await CopySessionsAsync(command.Source, shift);
        await CopySignUpSettingsAsync(command.Source, shift);
        if (command.WithReaders)
        {
            await CopyReadersAsync(command.Source, shift);
        }

        return CopyCampaignStatus.Copied;
    }

    private async Task CopySessionsAsync(string source, DateShift shift)
    {
        var originals = await sessions.ListNextAsync(
            source,
            DateTimeOffset.UnixEpoch,
            EventSession.MaxPerCampaign,
            CancellationToken.None
        );
        var bySeries = originals.ToLookup(session => session.SeriesId);
        var grain = GrainFactory.GetEventSessionsGrain(Slug);
        foreach (var original in await series.ListAsync(source, CancellationToken.None))
        {
            foreach (var chunk in Move(bySeries[original.Id], original.Rule).Chunk(SessionsPerCall))
            {
                await grain.AddSeriesAsync(shift.Move(original), [.. chunk], adopted: []);
            }
        }

        foreach (var group in Move(bySeries[null], rule: null).GroupBy(date => date.Places, date => date.Times))
        {
            foreach (var chunk in group.Chunk(SessionsPerCall))
            {
                await grain.AddAsync([.. chunk], group.Key);
            }
        }

        // A change of the clocks can make the longest session too long, which must not cost the copy the others.
        IEnumerable<NewSession> Move(IEnumerable<EventSession> members, RepeatRule? rule) =>
            members.Select(session => shift.Move(session, rule)).Where(date => SessionRules.Validate([date]) is null);
    }

    /// <remarks>The copy stays private until staff publish it.</remarks>
    private async Task CopySignUpSettingsAsync(string source, DateShift shift)
    {
        var original = await signUpPages.FindEventAsync(source, CancellationToken.None);
        if (original is null || await signUpPages.FindEventAsync(Slug, CancellationToken.None) is not null)
        {
            return;
        }

        var settings = original.Settings with
        {
            IsPublished = false,
            OpensAt = original.Settings.OpensAt is { } opening ? shift.Move(opening) : null,
            ClosesAt = original.Settings.ClosesAt is { } closing ? shift.Move(closing) : null,
        };
        await GrainFactory.GetSignUpGrain(Slug).SaveSettingsAsync(settings, original.Site);
    }

    /// <remarks>The new UUIDs are derived from the copy's secret, so an old link does not reveal the new one.</remarks>
    private async Task CopyReadersAsync(string source, DateShift shift)
    {
        var secret = await secrets.FindAsync(Slug)
            ?? throw new InvalidOperationException($"Campaign {Slug} does not exist.");
        var now = time.GetUtcNow();
        var readers = (await campaigns.ListReadersAsync(source, CancellationToken.None))
            .Where(reader => ReaderRules.GetValidityStatus(reader, now) != ReaderStatus.Expired)
            .ToList();
        await FanOut.RunAndCountAsync(readers, MaxConcurrentCalls, CopyReaderAsync, CancellationToken.None);

        async Task<bool> CopyReaderAsync(ReaderInfo reader)
        {
            var copy = reader with
            {
                Campaign = Slug,
                ValidityStart = reader.ValidityStart is { } start ? shift.Move(start) : null,
                ValidityEnd = reader.ValidityEnd is { } end ? shift.Move(end) : null,
            };
            var id = secret.GetReplacementId(reader.Id);
            CampaignHint.Set(id, copy.Campaign);
            var status = await GrainFactory.GetReaderGrain(id).CreateAsync(copy);
            return status == SaveReaderStatus.Saved;
        }
    }
}
