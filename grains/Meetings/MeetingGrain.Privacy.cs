namespace Actors.Meetings;

// Erases personal links and the meeting, and applies the retention periods. Rows are added to MeetingRecordIndex before
// the state is written and removed afterwards, so that everything in the state can be found even after a crash.
internal sealed partial class MeetingGrain
{
    public async Task EraseLinkAsync(Guid recordId)
    {
        if (_links.FirstOrDefault(link => MeetingRecord.GetId(Id, link.Number, link.Created) == recordId) is { } erased)
        {
            await DeletePushRemindersAsync([erased]);
            var hash = await HashLinkAsync(erased.Content);
            var hashes = (state.State.ErasedLinks ?? []).Append(hash).TakeLast(_options.MaxLinks);
            await StoreAsync(state.State with { Links = [.. _links.Remove(erased)], ErasedLinks = [.. hashes] });
        }

        await UpdateRecordIndexAsync();
    }

    public async Task EraseAsync(Guid recordId)
    {
        if (_meeting is { } meeting && MeetingRecord.GetId(Id, MeetingRecord.NoLink, meeting.Created) == recordId)
        {
            // Ignore the result, because an unreachable BigBlueButton server must not delay an erasure.
            await EndConferenceAsync(close: false);
            await DeletePushRemindersAsync(_links);
            await StoreAsync(new MeetingState { ErasedAt = time.GetUtcNow() });
            ForgetMeeting();
        }

        if (_meeting is null)
        {
            await RemoveRowsAsync();
        }
        else
        {
            await UpdateRecordIndexAsync();
        }
    }

    public async Task<bool> DeleteIfExpiredAsync()
    {
        if (_meeting is { } meeting && !await HasExpiredAsync(meeting))
        {
            return false;
        }

        var cutoff = await retention.GetCutoffAsync(MeetingRetention.Meetings, CancellationToken.None);
        var keepsErasureTime = state.State.ErasedAt > cutoff;
        if (state.RecordExists && !keepsErasureTime)
        {
            await this.WriteOrDeactivateAsync(state.ClearStateAsync);
            ForgetMeeting();
            LogExpired(Id);
        }

        await RemoveRowsAsync();
        await UnregisterOrleansReminderAsync(NotifyReminderName);
        if (!keepsErasureTime)
        {
            await UnregisterOrleansReminderAsync(ExpiryReminderName);
        }

        return true;
    }

    private async Task<bool> HasExpiredAsync(StoredMeeting meeting)
    {
        var cutoff = await retention.GetCutoffAsync(MeetingRetention.Meetings, CancellationToken.None);
        if (meeting.Closed is { } closed)
        {
            return closed <= cutoff;
        }

        var lastUsed = new[] { meeting.Updated, LastTimeRunning }.Max();
        var lastPlanned = new[] { lastUsed, GetStartTime(meeting), meeting.Content.NotAfter }.Max();
        if (lastPlanned <= cutoff)
        {
            return true;
        }

        // A date such as 9999-12-31 must not keep a meeting forever.
        var unusedCutoff = await retention.GetCutoffAsync(MeetingRetention.UnusedMeetings, CancellationToken.None);
        return lastUsed <= cutoff && lastUsed <= unusedCutoff;
    }

    /// <summary>Deletes the notifications sent before the meeting. They contain its name and a link.</summary>
    private async Task DeletePushRemindersAsync(ImmutableArray<StoredLink> links)
    {
        var ids = await Task.WhenAll(
            links.Where(link => link.Content.User is not null).Select(DerivePushReminderIdAsync)
        );
        await messages.DeleteAsync([.. ids], CancellationToken.None);
    }

    private void ForgetMeeting()
    {
        _meeting = null;
        _links = [];
        _conference = null;
        _presence = null;
        _lastSeenRunning = null;
    }

    private async Task RemoveRowsAsync()
    {
        await events.RemoveAsync(Id, CancellationToken.None);
        await list.RemoveAsync(Id, CancellationToken.None);

        // An interrupted erasure finds the meeting through the index, so its rows are removed last.
        await UpdateRecordIndexAsync();
    }

    private Task UpdateRecordIndexAsync() =>
        records.ReplaceAsync(Id, MeetingRecord.ListFor(Id, _meeting, _links), CancellationToken.None);

    private async Task<bool> WasErasedAsync(LinkDefinition link) =>
        state.State.ErasedLinks is { } hashes && hashes.Contains(await HashLinkAsync(link));

    /// <summary>Returns a hash that recognizes a repeated request for the same person's link.</summary>
    private ValueTask<string> HashLinkAsync(LinkDefinition link) =>
        secrets.DeriveAsync($"erased-link\n{link.Id}\n{link.Name}", Id, CancellationToken.None);
}
