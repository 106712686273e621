namespace Actors.Tallying;

// This part has the staff commands, and keeps the reader's row in the reader list up to date.
internal sealed partial class ReaderGrain
{
    private static readonly TimeSpan s_useSaveInterval = TimeSpan.FromMinutes(10);

    private DateTimeOffset _useSavedAt;

    public async Task<SaveReaderStatus> CreateAsync(ReaderInfo reader)
    {
        if (_reader?.Campaign == reader.Campaign)
        {
            // The reader exists, but an earlier attempt may have failed before it updated the reader list.
            await UpdateReaderListAsync();
            return SaveReaderStatus.Saved;
        }

        return await SaveAsync(reader);
    }

    public Task<ReaderInfo?> UpdateAsync(
        string name,
        string? gate,
        ReaderDirection direction,
        string? zone = null,
        bool? supervisor = null,
        bool? walkIns = null
    ) =>
        ChangeAsync(reader =>
            reader with
            {
                Name = name,
                Gate = gate,
                Direction = direction,
                Zone = zone,
                Supervisor = supervisor,
                WalkIns = walkIns,
            }
        );

    public Task<ReaderInfo?> EndAsync() => ChangeAsync(WithValidityEnded);

    public Task<ReaderInfo?> ReopenAsync() => ChangeAsync(WithPastExpiryCleared);

    public async Task<ReaderInfo?> ReplaceAsync()
    {
        if (_reader is not { } reader || await secrets.FindAsync(reader.Campaign) is not { } secret)
        {
            return null;
        }

        var id = secret.GetReplacementId(Id);
        while (await GrainFactory.GetReaderGrain(id).GetAsync() is { } earlier && HasExpired(earlier))
        {
            id = secret.GetReplacementId(id);
        }

        // A crash between the next two steps needs no recovery. It leaves only an unused new reader, which a retry
        // finds again because its ID is deterministic.
        var status = await GrainFactory.GetReaderGrain(id).CreateAsync(WithPastExpiryCleared(reader));
        if (status == SaveReaderStatus.CampaignClosed)
        {
            return null;
        }

        if (status != SaveReaderStatus.Saved)
        {
            throw new InvalidOperationException($"The replacement reader was rejected: {status}.");
        }

        return await EndAsync() is null ? null : await GrainFactory.GetReaderGrain(id).GetAsync();
    }

    public async Task RecordUseAsync()
    {
        var now = time.GetUtcNow();
        if (_reader is { } reader && now - _useSavedAt >= s_useSaveInterval)
        {
            _useSavedAt = now;
            await campaigns.SaveContactsAsync(reader.Campaign, [new ReaderContact(Id, reader.Name, now)]);
        }
    }

    public async Task EraseAsync(string campaign, CampaignErasure erasure)
    {
        if (_reader is not { } reader || reader.Campaign != campaign)
        {
            return;
        }

        // Let a write in progress finish first. Otherwise it could bring the name back.
        await _speedWarningWrite;
        var anonymous = WithValidityEnded(reader) with { Name = AnonymousReaders.Name, Gate = null };
        if (erasure == CampaignErasure.Deletion)
        {
            await this.ClearIfStoredAsync(state);
            _reader = null;
        }
        else if (anonymous != reader)
        {
            await this.StoreAsync(state, anonymous);
            ApplyState(anonymous);
        }

        _gossip?.ForgetReader(Id);
        await _watchers.NotifyAsync(new ConfigurationPush());
        await UpdateReaderListAsync();
    }

    private async Task<ReaderInfo?> ChangeAsync(Func<ReaderInfo, ReaderInfo> change)
    {
        if (_reader is not { } reader)
        {
            return null;
        }

        var status = await SaveAsync(change(reader));
        return status == SaveReaderStatus.Saved ? _reader : null;
    }

    private async Task UpdateReaderListAsync()
    {
        if (_reader is { } reader)
        {
            await campaigns.PutReaderAsync(reader, long.Parse(state.Etag!), CancellationToken.None);
        }
    }

    /// <summary>
    /// Rewrites this reader's row in the reader list if it is stale. That happens after a failed write. Errors
    /// are only logged, because they must not prevent scans.
    /// </summary>
    private async Task RepairReaderListAsync()
    {
        try
        {
            await UpdateReaderListAsync();
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogListNotRepaired(exception, new MaskedUuid(Id));
        }
    }

    private bool HasExpired(ReaderInfo reader) =>
        ReaderRules.GetValidityStatus(reader, time.GetUtcNow()) == ReaderStatus.Expired;

    private ReaderInfo WithValidityEnded(ReaderInfo reader) =>
        HasExpired(reader) ? reader : reader with { ValidityEnd = time.GetUtcNow() };

    private ReaderInfo WithPastExpiryCleared(ReaderInfo reader) =>
        HasExpired(reader) ? reader with { ValidityEnd = null } : reader;
}
