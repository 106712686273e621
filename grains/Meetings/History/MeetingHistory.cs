namespace Actors.Meetings;

/// <summary>Stores and reads the histories of meetings.</summary>
/// <remarks>
/// Grain state shares no transaction with the tables. A change is therefore stored with its entries in
/// <see cref="MeetingState.PendingHistory"/>, from where the reconciler moves them. Participants' names and the reason
/// for a cancellation are read from the meeting, so that an erasure has no copy to find.
/// </remarks>
public sealed class MeetingHistory(Tables tables, HistoryReader reader, TimeProvider time)
{
    /// <summary>A guest can change her answer without limit, so only the latest of each kind are kept.</summary>
    private const int MaxAnswersPerGuest = 10;

    /// <summary>Returns a page for staff, newest first.</summary>
    public async Task<ListPage<HistoryLine>> PageAsync(
        MeetingInfo meeting,
        IEnumerable<LinkInfo> links,
        PageQuery query,
        CancellationToken cancellationToken
    )
    {
        var names = links.ToDictionary(link => link.GetNumber(), link => link.Content.Name);
        var page = await reader.PageAsync(GetRecord(meeting.Id), query, names, cancellationToken);
        return page.Select(line =>
            line.Kind is MeetingChangeKinds.Cancelled ? line with { Reason = meeting.CancellationReason } : line
        );
    }

    /// <summary>Records what the current actor has done on BigBlueButton, which changes no state of the meeting.</summary>
    public async Task AddAsync(Guid meeting, string kind)
    {
        var exists = new SqlStatement("SELECT 1 FROM meeting WHERE id = @id", new { id = $"{meeting:D}" });
        var entry = HistoryEntry.Create(kind, time.GetUtcNow());
        await tables.WriteAsync([HistoryStatements.Add(GetRecord(meeting), entry, exists)], CancellationToken.None);
    }

    /// <summary>Returns the entries about one personal link, oldest first.</summary>
    /// <param name="link">Its number, or null for the entries about the meeting itself.</param>
    internal async Task<List<HistoryEntry>> ListAsync(Guid meeting, int? link, CancellationToken cancellationToken) =>
        [.. (await reader.ListAsync(GetRecord(meeting), cancellationToken)).Where(entry => entry.Part == link)];

    /// <summary>Returns the statements that store the pending entries.</summary>
    internal static IEnumerable<SqlStatement> SavePending(Guid meeting, MeetingState state)
    {
        var pending = state.PendingHistory ?? [];
        var record = GetRecord(meeting);
        var additions = pending.Select(entry => HistoryStatements.Add(record, entry));
        var limits = pending
            .Where(entry => entry.Actor.Kind is ActorKind.Guest)
            .Select(entry => HistoryStatements.KeepLatest(record, entry.Part!.Value, entry.Kind, MaxAnswersPerGuest));
        return additions.Concat(limits);
    }

    /// <summary>Deletes the entries about a participant, and the reasons, which can be about anyone.</summary>
    internal async Task EraseParticipantAsync(Guid meeting, StoredLink? link) =>
        await tables.WriteAsync(
            [
                link is null ? SqlStatement.None : HistoryStatements.DeletePart(GetRecord(meeting), link.Number),
                HistoryStatements.RemoveReasons(GetRecord(meeting)),
            ],
            CancellationToken.None
        );

    internal static SqlStatement Delete(Guid meeting) => HistoryStatements.Delete(GetRecord(meeting));

    private static string GetRecord(Guid meeting) => $"meeting:{meeting:D}";
}
