namespace Actors.Meetings;

/// <summary>Lists and deletes a meeting's recordings. Only the BigBlueButton servers know them.</summary>
public sealed class MeetingRecordings(IBbbApi bbb, BbbServerProvider servers)
{
    /// <summary>Asks each configured server that has hosted the meeting.</summary>
    /// <param name="downServer">A server to report as unreachable without waiting for it, or null.</param>
    public async Task<RecordingList> ListAsync(
        MeetingInfo meeting,
        string? downServer,
        CancellationToken cancellationToken
    )
    {
        var pool = await servers.ReadAsync(cancellationToken);
        var hosts = meeting.UsedServers.Where(pool.All.ContainsKey);
        var lists = await Task.WhenAll(
            hosts.Select(server =>
                server == downServer
                    ? Task.FromResult(new RecordingList([], [server]))
                    : TryListAsync(server, meeting.Id, cancellationToken)
            )
        );

        // Several servers can share their storage, and then list the same recording.
        var items = lists.SelectMany(list => list.Items).DistinctBy(item => item.Recording.RecordId);
        return new RecordingList(
            [.. items.OrderBy(item => item.Recording.StartedAt)],
            [.. lists.SelectMany(list => list.UnreachableServers)]
        );
    }

    /// <summary>Deletes the selected recordings of a meeting from one server, with their breakout rooms.</summary>
    /// <returns>False if a selected recording remains because it is still being processed.</returns>
    /// <exception cref="IOException">The server is unreachable, or has kept a recording.</exception>
    public async Task<bool> DeleteAsync(
        string server,
        Guid meeting,
        Func<BbbRecording, bool> isSelected,
        CancellationToken cancellationToken
    )
    {
        var selected = await ReadSelectedAsync();

        // A breakout room can be found only through its main conference, which must therefore be deleted last.
        selected = await DeleteSomeAsync(selected, recording => recording.ParentId is not null);
        var awaitedParents = selected.Select(recording => recording.ParentId).OfType<string>().ToHashSet();
        selected = await DeleteSomeAsync(selected, recording => !awaitedParents.Contains(recording.RecordId));
        return selected.Count == 0;

        async Task<List<BbbRecording>> ReadSelectedAsync()
        {
            var all = await ReadAsync(server, meeting, cancellationToken);
            var selectedIds = all.Where(isSelected).Select(item => item.RecordId).ToHashSet();
            return all.FindAll(item => isSelected(item) || selectedIds.Contains(item.ParentId ?? item.RecordId));
        }

        async Task<List<BbbRecording>> DeleteSomeAsync(List<BbbRecording> listed, Func<BbbRecording, bool> isDue)
        {
            var ids = listed.Where(item => item.CanBeDeleted && isDue(item)).Select(item => item.RecordId).ToHashSet();
            if (ids.Count == 0)
            {
                return listed;
            }

            foreach (var id in ids)
            {
                await bbb.DeleteRecordingAsync(server, id, cancellationToken);
            }

            // BigBlueButton reports success even if it could not move the files, so check the result.
            var remaining = await ReadSelectedAsync();
            if (remaining.Exists(item => item.CanBeDeleted && ids.Contains(item.RecordId)))
            {
                throw new IOException("The BigBlueButton server still lists a recording after deleting it.");
            }

            return remaining;
        }
    }

    private async Task<RecordingList> TryListAsync(string server, Guid meeting, CancellationToken cancellationToken)
    {
        try
        {
            var recordings = await ReadAsync(server, meeting, cancellationToken);
            return new RecordingList([.. recordings.Select(recording => new ServerRecording(server, recording))], []);
        }
        catch (IOException)
        {
            return new RecordingList([], [server]);
        }
    }

    private async Task<List<BbbRecording>> ReadAsync(string server, Guid meeting, CancellationToken cancellationToken)
    {
        var id = $"{meeting:D}";
        var recordings = await bbb.GetRecordingsAsync(server, id, cancellationToken);

        // Filter again, so that a server that ignores the parameters cannot make Actors delete other recordings.
        var main = recordings.Where(recording => recording.MeetingId == id).ToList();
        var rooms = main.SelectMany(parent =>
            recordings
                .Where(room => room.MeetingId != id && parent.BreakoutRoomIds.Contains(room.RecordId))
                .Select(room => room with { ParentId = parent.RecordId })
        );
        return [.. main.Concat(rooms).Where(recording => recording.State != BbbRecording.Deleted)];
    }
}
